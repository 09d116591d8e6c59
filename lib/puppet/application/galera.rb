# frozen_string_literal: true

require 'puppet/application/face_base'

# `puppet galera`: its exit code tells how the clusters are.
class Puppet::Application::Galera < Puppet::Application::FaceBase # rubocop:disable Style/ClassAndModuleChildren
  EXIT_CODES = { 'healthy' => 0, 'maintenance' => 0, 'unknown' => 1 }.freeze
  NOT_HEALTHY = 2
  INTERRUPTED = 130

  # Puppet's own handler exits with 0, and a script would go on as if the member had stopped.
  def preinit
    super
    Signal.trap(:INT) do
      $stderr.write("Interrupted. Work that the cluster has accepted goes on.\n")
      exit(INTERRUPTED)
    end
  end

  def render(result, arguments)
    @health = result['finished'] == false ? 'unfinished' : result['health'] if result.is_a?(Hash)
    @health = result.health if result.respond_to?(:health)
    super
  end

  # Puppet's own ends with 0 once it has printed something, and with 1 when it could not.
  def main
    super
  rescue SystemExit => e
    raise unless e.success? && @health

    exit(EXIT_CODES.fetch(@health, NOT_HEALTHY))
  end
end
