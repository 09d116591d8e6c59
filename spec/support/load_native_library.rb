# frozen_string_literal: true

# The agent's Ruby asks the native library about data directories and options, and a checkout has it only in build/.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require_relative 'native_library'

module PuppetX
  module Galera
    # Loads that one at the first call.
    module DatadirLibrary
      singleton_class.prepend(Module.new do
        def call(*)
          require NativeLibrary.path unless defined?(::PlanEngine::Session)
          super
        end
      end)
    end
  end
end
