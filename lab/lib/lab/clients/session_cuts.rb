# frozen_string_literal: true

module Lab
  # Finds the sessions that a proxy has lost although their member served a direct client all the time.
  class SessionCuts
    # A proxy may act so long after a fault, and a direct client notice it so long after the proxy.
    WINDOW_SECONDS = 30
    # A member that was silent for so long, and has another view afterwards, may have been out of the cluster.
    SILENT_SECONDS = 4

    # `events`: of the kept sessions of lab/server/outside_client.rb, in their order
    def initialize(events)
      @direct, @proxied = events.partition { |event| event['session'] == 'direct' }
    end

    def complaints
      idle = { 'direct' => @direct, 'proxied' => @proxied }.reject { |_, events| events.any? { |event| event['fit'] } }
      idle.keys.map { |kind| "no #{kind} client ever had a session" } + needless_cuts
    end

    private

    def needless_cuts
      @proxied.select { |event| event['error'] && event['member'] && stayed_fit?(event) }.map do |event|
        "#{event['session']} lost its session on #{event['member']} at #{event['time']}, and a direct client did not"
      end
    end

    def stayed_fit?(cut)
      own = @direct.select { |event| event['member'] == cut['member'] }
      near = own.each_cons(2).select { |pair| around?(cut['at'], *pair) }
      near.any? { |_, later| later['at'] > cut['at'] } && near.all? { |pair| unbroken?(*pair) }
    end

    def around?(moment, earlier, later)
      earlier['at'] < moment + WINDOW_SECONDS && later['at'] > moment - WINDOW_SECONDS
    end

    def unbroken?(earlier, later)
      earlier['fit'] && later['fit'] &&
        (earlier['view'] == later['view'] || later['at'] - earlier['at'] < SILENT_SECONDS)
    end
  end
end
