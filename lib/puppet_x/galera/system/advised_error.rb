# frozen_string_literal: true

module PuppetX
  module Galera
    # A failure with its cause, and if possible the way out.
    class AdvisedError < Puppet::Error
      attr_reader :text, :advice

      def initialize(text, advice = nil)
        @text = text
        @advice = advice
        super([text, advice].compact.join('; '))
      end
    end
  end
end
