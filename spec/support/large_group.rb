# frozen_string_literal: true

require_relative 'scripted_node'

# A rolling group with many scripted nodes, in a daemon of its own. Like an agent, a node connects anew for each run.
class LargeGroup
  # All certificates have one key, since making a key takes longer than all that a node does here.
  class Orchestrator < ReusableDaemon
    def identity(certname)
      return super unless own

      certificate = OpenSSL::X509::Certificate.new(own.first.to_der)
      certificate.serial = @serial += 1
      certificate.subject = OpenSSL::X509::Name.new([['CN', certname]])
      [certificate.sign(authority.last, OpenSSL::Digest.new('SHA256')), own.last]
    end

    def start
      super.tap { Thread.new { nil while @errors.gets } }
    end

    def hang_up
      @connections.each_value(&:finish).clear
    end

    def processor_seconds
      Dir["/proc/#{@pid}/task/*/schedstat"].sum { |file| File.read(file).to_i } / 1e9
    end
  end

  attr_reader :nodes

  def initialize(size, module_root)
    bundle = PuppetX::Plan::Bundler.bundle('galera::rolling::group', 'galera' => module_root)
    @daemon = Orchestrator.new.serve(bundle)
    @nodes = Array.new(size) { |index| ScriptedNode.new(@daemon, format('web%04d.example.com', index)) }
  end

  def join(some = nodes)
    each_run(some) { |node| node.tap(&:join).check }
  end

  def ask(some = nodes)
    each_run(some, &:ask)
  end

  def take_turns(some = nodes)
    each_run(some) do |node|
      raise "node #{nodes.index(node)} got no turn: #{node.answer.inspect}" unless node.answer == 'granted'

      node.restart
    end
  end

  def each_run(some)
    some.each do |node|
      yield node
      @daemon.hang_up
    end
  end

  def order(input, value)
    @daemon.parse(@daemon.post("#{ReusableDaemon::CLUSTER}/inputs/#{input}", { value: value }))
  end

  def overview
    @daemon.get("#{ReusableDaemon::CLUSTER}/overview")
  end

  def processor_seconds
    @daemon.processor_seconds
  end

  def stop
    @daemon.stop
  end
end
