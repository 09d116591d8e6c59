# frozen_string_literal: true

require 'did_you_mean'
require 'shellwords'

module PuppetX
  module Galera
    module Cli
      # What a mistyped word may have meant. A suggestion is only shown, and never run.
      module Suggestion
        # The words of patronictl and other tools
        SYNONYMS = { 'list' => 'status', 'reinit' => 'rebuild', 'reboot' => 'restart', 'unpause' => 'resume',
                     'health' => 'status', 'writer' => 'status', 'rolling-restart' => 'restart',
                     'log' => 'history', 'timeline' => 'history', '--format' => '--render-as',
                     '--force' => '--yes', '-y' => '--yes', '--to' => '--until' }.freeze

        def self.nearest(word, known)
          plain = word.scrub.downcase
          known.find { |one| [plain, SYNONYMS[plain]].include?(one.downcase) } ||
            DidYouMean::SpellChecker.new(dictionary: known).correct(plain).first
        end

        # To append to a message; empty if nothing is near.
        def self.text(word, known)
          found = nearest(word, known)
          found ? "; did you mean '#{found}'?" : ''
        end

        # The command for words whose first one is no action, or nil
        def self.command(words, actions)
          typed = (words & actions).first || words.find { |word| nearest(word, actions) } or return

          ['puppet', 'galera', nearest(typed, actions), *(words - [typed])].shelljoin
        end
      end
    end
  end
end
