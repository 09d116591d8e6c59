# frozen_string_literal: true

module PuppetX
  module Plan
    # The `data` that a plan gets for an `Exec`: the output and the exit code of its command.
    module CommandResult
      MAX_OUTPUT_BYTES = 64 * 1024
      # The longest character of UTF-8. So much more is read, lest the cut be taken for an invalid byte.
      CHARACTER_BYTES = 4

      # Returns nil if the command has not run to its end. +parameters+: those of the request, as rich data.
      def self.of(exec, parameters)
        output = exec.output or return
        exit_code = output.exitstatus
        return { 'exit_code' => exit_code, 'output' => nil, 'truncated' => false } if sensitive?(parameters)

        text = String.new(output.b[0, MAX_OUTPUT_BYTES + CHARACTER_BYTES], encoding: 'UTF-8').scrub
        { 'exit_code' => exit_code, 'output' => text.byteslice(0, MAX_OUTPUT_BYTES).to_s.scrub(''),
          'truncated' => text.bytesize > MAX_OUTPUT_BYTES }
      end

      # Puppet hides the output only for a Sensitive command, but one can also print a secret of its `environment`.
      def self.sensitive?(value)
        case value
        when Hash then value['__ptype'] == 'Sensitive' || sensitive?(value.values)
        when Array then value.any? { |element| sensitive?(element) }
        else false
        end
      end
      private_class_method :sensitive?
    end
  end
end
