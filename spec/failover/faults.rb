# frozen_string_literal: true

require_relative 'cluster'

module Failover
  # The cases of `tools/test-failover faults`. Each is played in a FaultPlay, whose methods it uses.
  module Faults
    # +expects+ is what must hold with watchers, beyond the rules for all cases:
    #   :fast       writes go on in less than half of Galera's own five seconds
    #   :untouched  no watcher changes a timer
    #   :outage     the quorum is lost with any timers, but the members find it again
    #   :safe       nothing more
    Fault = Struct.new(:expects, :shape, :play)

    def self.shape(servers, arbitrators = 0, far: nil, **options)
      Cluster::Shape.new(servers, arbitrators, options.transform_keys { |name| Integer(name[/\d+/]) }, far)
    end

    def self.fault(name, expects, shape = Cluster::THREE, &play)
      ALL[name] = Fault.new(expects, shape, play)
    end

    ALL = {} # rubocop:disable Style/MutableConstant
    FIVE = shape(5)

    fault('kill', :fast) { kill db(3) }
    fault('kill-idle', :fast) { without_clients { kill db(3) } }
    fault('kill-large', :fast) { with_gigabytes(db(3), 4) { kill db(3) } }
    fault('kill-core-dump', :fast) { with_gigabytes(db(3), 2) { kill db(3), :TRAP } }
    fault('kill-desynced', :fast) { db(3).query('SET GLOBAL wsrep_desync = ON') && kill(db(3)) }
    fault('kill-donor', :safe) { during_transfer_to(db(3), from: db(2)) { kill db(2) } }
    fault('kill-joiner', :safe) { during_transfer_to(db(3), from: db(2)) { kill db(3) } }
    fault('stop', :untouched) { kill db(3), :TERM }

    fault('vanish', :untouched) { cluster.filtered(cluster.links_of(db(3))) { kill(db(3)) && await_commit } }
    fault('freeze-1.2', :untouched) { db(3).frozen { sleep 1.2 } }
    fault('freeze-3', :untouched) { db(3).frozen { sleep 3 } }
    fault('all-links-2.5', :untouched) { cluster.filtered(cluster.machines.combination(2).to_a) { sleep 2.5 } }
    fault('one-link-6', :untouched) { cluster.filtered([[db(1), db(3)]]) { sleep 6 } }
    fault('links-close-0.7', :untouched) { isolated(db(3)) { sleep 0.7 } }
    fault('firewall-resets-1', :untouched) do
      cluster.filtered(cluster.links_of(db(3)), 'tcp dport 4567 reject with tcp reset') { sleep 1 }
    end
    fault('firewall-rejects-1', :untouched) { cluster.filtered(cluster.links_of(db(3)), 'reject') { sleep 1 } }

    [0.5, 1, 2].each do |seconds|
      fault("survivor-freezes-#{seconds}", :safe) { kill_and_soon { db(2).frozen { sleep seconds } } }
      fault("survivor-machine-freezes-#{seconds}", :safe) do
        kill_and_soon { db(2).frozen(*db(2).watcher) { sleep seconds } }
      end
    end
    fault('survivors-link-1', :safe) { kill_and_soon { cluster.filtered([[db(1), db(2)]]) { sleep 1 } } }
    fault('second-kill', :outage) { kill_and_soon { kill db(2) } }
    fault('second-kill-while-gathering', :outage) { kill(db(3)) && await_gathering(db(2)) && kill(db(2)) }

    fault('watcher-missing', :safe) { db(2).unwatch || kill(db(3)) }
    fault('watcher-of-victim-missing', :untouched) { db(3).unwatch || kill(db(3)) }
    fault('watcher-killed', :safe) { kill(db(3)) && once_shortened(db(1)) { db(1).unwatch(:KILL) } }
    fault('watcher-killed-soon', :safe) { kill_and_soon { db(1).unwatch(:KILL) } }
    fault('watcher-killed-with-its-sessions', :safe) do
      kill(db(3)) && once_shortened(db(1)) { db(1).unwatch(:KILL) || (kill_sleeping_sessions(db(1)) && db(1).watch) }
    end

    fault('own-timers', :safe, shape(3, db1: 'evs.suspect_timeout=PT6S')) { kill db(3) }
    fault('five-kill', :fast, FIVE) { kill db(5) }
    fault('five-two-kills', :fast, FIVE) { kill(db(5)) && kill(db(4)) }
    fault('five-second-kill', :safe, FIVE) { kill(db(5)) && soon { kill db(4) } }
    fault('five-survivor-freezes-1', :safe, FIVE) { kill(db(5)) && soon { db(2).frozen { sleep 1 } } }
    fault('five-joiner-survives', :safe, FIVE) { during_transfer_to(db(3), from: db(2)) { kill db(5) } }
    fault('five-donor-is-killed', :safe, FIVE) { during_transfer_to(db(3), from: db(2)) { kill db(2) } }
    fault('arbitrator-is-killed', :fast, shape(2, 1)) { kill db(3) }
    fault('arbitrator-survives', :safe, shape(2, 1)) { kill db(2) }
    fault('weights-light-is-killed', :fast, shape(2, db1: 'pc.weight=2')) { kill db(2) }
    fault('weights-heavy-is-killed', :outage, shape(3, db3: 'pc.weight=3')) { kill db(3) }
    fault('segments-lone-is-killed', :fast, shape(3, db3: 'gmcast.segment=1')) { kill db(3) }
    fault('segments-survivors-apart', :safe, shape(3, db3: 'gmcast.segment=1')) { kill db(2) }
    fault('80-ms-between-survivors', :fast, shape(3, far: 2)) { kill db(3) }
    fault('80-ms-to-the-victim', :fast, shape(3, far: 2)) { kill db(2) }
    fault('80-ms-and-segments', :safe, shape(3, far: 2, db2: 'gmcast.segment=1')) { kill db(3) }
  end
end
