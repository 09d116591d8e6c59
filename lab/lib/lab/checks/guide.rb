# frozen_string_literal: true

module Lab
  # A page of the documentation, as somebody follows it who does what it says and knows nothing else. Its console blocks
  # have prompts that say where a line is typed: `puppet#`, `db1#`, `db*#` on each member.
  class Guide
    # `kind`: console, puppet or plan. `file`: whose whole text it is, where one is named before it.
    Step = Struct.new(:kind, :text, :file, keyword_init: true)
    Command = Struct.new(:where, :line, keyword_init: true)

    BLOCK = /^(?:`(?<file>[^`\n]+)`:\n\n)?```(?<kind>console|puppet|plan)\n(?<text>.*?)^```$/m

    # `domain`: what the page's example.com is.
    def initialize(file, domain:)
      text = File.read(File.join(Settings.project_dir, file))
      @sections = text.gsub('example.com', domain).gsub('example\\.com', Regexp.escape(domain))
                      .split(/^(?=\#{2} )/).to_h { |section| [section[/\A#* *(.*)/, 1], section] }
    end

    def headings
      @sections.keys.drop(1)
    end

    def steps(heading)
      section = @sections.fetch(heading)
      section.to_enum(:scan, BLOCK).map { Step.new(**Regexp.last_match.named_captures.transform_keys(&:to_sym)) }
    end

    # The commands of a console block. An indented line continues the one before it.
    def self.commands(text)
      text.split(/^(?=\S)/).map do |line|
        where, command = line.chomp.match(/\A(\S+)[#$] (.+)\z/m)&.captures
        raise Error, "no prompt says where this is typed: #{line}" unless command

        Command.new(where: where, line: command)
      end
    end

    # A manifest with what is shown put into the same resource (or class, or node), or behind all else.
    def self.put_into(manifest, shown)
      first = shown.lines.first.strip
      old = /^( *)#{Regexp.escape(first)}\n.*?^\1\}\n/m
      return "#{manifest}\n#{shown}" unless manifest.match?(old)

      manifest.sub(old) { |there| merged(there, shown.gsub(/^(?=.)/, Regexp.last_match(1))) }
    end

    # Of two blocks, both indented alike: what the first one has, and what the second one says otherwise or besides.
    def self.merged(there, shown)
      return shown if there.lines.length == 1 || shown.lines.length == 1

      parts = parts(there).merge(parts(shown)) { |_, mine, new| merged(mine, new) }
      [there.lines.first, *parts.values, there.lines.last].join
    end
    private_class_method :merged

    # The attributes or resources of a block, by name; each may be a block.
    def self.parts(block)
      inner = block.lines[1..-2].grep(/\S/)
      indent = inner.first.to_s[/\A */]
      inner.slice_before(/\A#{indent}[^\s})\]]/).to_h { |lines| [lines.first[/\A\s*(.*?)\s*(=>|$)/, 1], lines.join] }
    end
    private_class_method :parts
  end
end
