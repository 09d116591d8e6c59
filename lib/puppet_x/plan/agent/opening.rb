# frozen_string_literal: true

module PuppetX
  module Plan
    # A plan says what the catalog waits for: it sends an `Event` with that title to `resources_to_sync`, alone in its
    # firing. To the loop that is a batch (Batch) whose resources are the catalog's own, behind the gate (Gate).
    #
    # With `noop => true` nothing is changed: the gate opens only if everything behind it is as it should be. Else the
    # result is `noop`, and the plan can see to it that nobody else changes the same before it says so again.
    class Opening
      attr_reader :id

      # +description+: of the event, as the session gives it. +gates+: those of the process.
      def initialize(id, description, gates, traversal)
        @id = id
        @message = description['title'].to_s
        @only_look = description['parameters'].to_h['noop'] == true
        @gates = gates.select { |gate| gate.closed? && gate.message == @message }
        @traversal = traversal
      end

      def splice
        @held_back = @only_look && @traversal.change_behind?(@gates.map(&:event))
        @gates.each(&:open) unless @held_back
      end

      # As long as more of it was evaluated since this was last asked. What is left then waits for a provider, or for
      # another process.
      def going_on?
        before = @left
        @left = @held_back ? 0 : resources.count { |resource| !@traversal.evaluated?(resource) }
        @left.positive? && @left != before
      end

      def complete; end

      def errors
        []
      end

      # As the session wants it.
      def results
        statuses = resources.filter_map { |resource| @traversal.status(resource) }
        [{ 'reference' => "Event[#{@message}]", 'changed' => statuses.any?(&:changed),
           'failed' => statuses.any? { |status| status.failed? || status.failed_to_restart? },
           'skipped' => false, 'noop' => @held_back, 'messages' => [], 'data' => nil }]
      end

      private

      def resources
        @gates.flat_map(&:resources).uniq(&:object_id)
      end
    end
  end
end
