# frozen_string_literal: true

module PuppetX
  module Galera
    # Methods that the resource types of plans have in common. They add no attributes: Puppet Strings and
    # `planctl check` find those only in a type's own file.
    module TypeMixins
      # Plans apply such a resource once, and never again because something drifted.
      module AppliedOnce
        def plan_act?
          true
        end
      end

      # The plan's `data` is the provider's `plan_data`, a Hash of JSON values.
      module ProviderData
        def plan_data
          provider.plan_data
        end
      end

      # Call it at the end of the type's file. `planctl check` accepts any attribute for a type whose own file mixes in
      # a module, since it cannot know what that adds.
      def self.add_to(name, applied_once: false, provider_data: false)
        type = Puppet::Type.type(name)
        type.extend(AppliedOnce) if applied_once
        type.include(ProviderData) if provider_data
      end
    end
  end
end
