# frozen_string_literal: true

require_relative '../site/haproxy'

module Lab
  # The usual HAProxy of a cluster without the module: one writer and two backups, HAProxy's default intervals, and a
  # script on each member that answers as clustercheck does. A donor counts as available.
  class HandProxy < Haproxy
    FILES = {
      '/etc/systemd/system/check.socket' =>
        "[Socket]\nListenStream=9200\nAccept=yes\n[Install]\nWantedBy=sockets.target\n",
      '/etc/systemd/system/check@.service' => "[Service]\nExecStart=-sh /etc/check\nStandardInput=socket\n",
      '/etc/check' => <<~'SH'
        sed -n '/^\r$/q'
        case $(timeout 5 mariadb -Ne "SHOW STATUS LIKE 'wsrep_local_state'" 2>/dev/null) in
          *[24]) printf 'HTTP/1.0 200 OK\r\n\r\n' ;;
          *) printf 'HTTP/1.0 503 Service Unavailable\r\n\r\n' ;;
        esac
      SH
    }.freeze

    def keep
      @members.each do |member|
        FILES.each { |path, text| member.write(path, text) }
        member.run('systemctl', 'enable', '--now', 'check.socket')
      end
      super
    end

    private

    def configuration
      <<~TEXT
        listen galera
          bind :#{PORT}
          mode tcp
          timeout connect 5s
          timeout client 8h
          timeout server 8h
          # Or clients hang for hours on a machine that has booted before its checks have failed.
          option srvtcpka
          srvtcpka-idle 1s
          srvtcpka-intvl 1s
          srvtcpka-cnt 30
          option httpchk
          default-server check port 9200 on-marked-down shutdown-sessions
          #{@members.map { |one| "server #{one.name} #{one.address} #{'backup' if one != @members.first}" }.join("\n")}
      TEXT
    end
  end
end
