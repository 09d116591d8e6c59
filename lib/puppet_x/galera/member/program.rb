# frozen_string_literal: true

require 'rbconfig'

module PuppetX
  module Galera
    # Work that systemd runs on a member outside of agent runs. An agent run holds the lock that a recovery needs, so
    # nothing that takes long may happen inside one.
    module Background
      # The program of these units: `ruby main.rb WORK ARGUMENT...`, with the agent's Ruby and its copy of the module.
      module Program
        module_function

        def command(*arguments)
          [RbConfig.ruby, File.expand_path('../background/main.rb', __dir__), *arguments]
        end
      end
    end
  end
end
