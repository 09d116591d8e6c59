# frozen_string_literal: true

module PuppetX
  module Galera
    # Recognizes the texts that Hiera hands out in place of a secret.
    module Placeholder
      KINDS = {
        /Sensitive \[value redacted\]/n =>
          ['is the text that Puppet shows for a Sensitive value', 'in Hiera, use alias() instead of lookup(); ' \
                                                                  'in a manifest, do not put the value into a string'],
        /\A\s*ENC\[.*\]\s*\z/mn => ['was not decrypted', "give its level of hiera.yaml 'lookup_key: eyaml_lookup_key'"]
      }.freeze

      # What is wrong with the value, and the remedy; nil for an ordinary one.
      def self.find(value)
        return find(value.unwrap) if value.respond_to?(:unwrap)

        KINDS.find { |pattern, _| pattern.match?(value.b) }&.last if value.is_a?(String)
      end

      def self.refuse(name, value)
        found = find(value)
        raise Puppet::Error, "#{name} #{found.join(': ')}" if found
      end
    end
  end
end
