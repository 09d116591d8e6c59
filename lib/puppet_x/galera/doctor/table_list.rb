# frozen_string_literal: true

module PuppetX
  module Galera
    module Doctor
      # The tables of one finding. A member may have no room to name all +count+ of them.
      class TableList
        TEXT_BYTES = 450

        def initialize(heading, names, count)
          @heading = heading
          @names = names
          @count = count
        end

        def text
          shown = first(TEXT_BYTES)
          shown << "#{@count} in all (see 'journalctl -u galera-job-doctor' there)" if shown.size < @count
          "#{@heading}: #{shown.join(', ')}"
        end

        def fields(max_bytes)
          { 'heading' => @heading, 'tables' => first(max_bytes), 'count' => @count }
        end

        private

        def first(max_bytes)
          bytes = 0
          @names.take_while { |name| (bytes += name.bytesize + 2) <= max_bytes }
        end
      end
    end
  end
end
