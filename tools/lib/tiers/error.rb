# frozen_string_literal: true

module Tiers
  # A mistake in the command line, the table or the checkout. Its message is for the user.
  class Error < StandardError; end
end
