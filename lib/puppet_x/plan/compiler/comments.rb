# frozen_string_literal: true

require 'strscan'

module PuppetX
  module Plan
    # Removes the comments from the text of a plan or a type. It finds strings, heredocs and patterns as
    # native/syntax/lexer.cc does, which Puppet Server cannot load.
    class Comments
      def self.strip(text)
        new(text).strip
      end

      def initialize(text)
        @scanner = StringScanner.new(text)
        @open = [] # the double quotes and braces that are not closed yet
        @heredocs = [] # the end tags of those that begin after this line
        @after_value = false # a slash then divides
      end

      def strip
        kept = []
        kept << (@open.last == '"' ? string_part : code_part) until @scanner.eos?
        kept.join
      end

      private

      def string_part
        part = @scanner.scan(/[^"\\$]+|\\.|\$\{|./m).to_s
        @open.pop if part == '"'
        @open.push('{') if part == '${'
        @after_value = part == '"'
        part
      end

      def code_part
        return ' ' if @scanner.skip(%r{[ \t\r]+|\#.*|/\*(?m:.*?)(?:\*/|\z)})
        return "\n#{heredoc_texts}" if @scanner.skip(/\n/)

        literal = @scanner.scan(/'(?:[^'\\]|\\.)*+'/m) || heredoc_tag || pattern
        @after_value = true
        literal || word_or_symbol
      end

      def word_or_symbol
        part = @scanner.scan(/[\w$]+(?:::\w+)*|./).to_s
        @open.push(part) if ['"', '{'].include?(part)
        @open.pop if part == '}'
        @after_value = part.match?(/\A[\w$)\]]/) &&
                       !part.match?(/\A(?:and|or|in|if|elsif|else|unless|case|undef|default|where|after|awaiting)\z/)
        part
      end

      def pattern
        @scanner.scan(%r{/\(\?(?m:[^/\\]|\\.)*+/|/(?:[^/\\\n]|\\.)*+/}) unless @after_value
      end

      def heredoc_tag
        tag = @scanner.scan(%r{@\(([^:/)\n]++)[^)\n]*\)})
        @heredocs << @scanner[1].to_s.delete('"').strip if tag
        tag
      end

      def heredoc_texts
        @heredocs.shift(@heredocs.size).map do |tag|
          @scanner.scan_until(/#{Regexp.escape(tag)}[ \t\r]*$|\z/)
        end.join
      end
    end
  end
end
