# frozen_string_literal: true

require 'fileutils'

module Released
  # The files, sessions and manifests that a release shows in its user docs and in examples/.
  class Examples
    Block = Struct.new(:place, :language, :text, :file)

    # +source+: the folder with the release's source.
    def initialize(source)
      @source = source
    end

    # Writes the files that the sessions and the manifests use.
    def write(folder)
      files.each do |name, text|
        FileUtils.mkdir_p(File.dirname(File.join(folder, name)))
        File.write(File.join(folder, name), text)
      end
    end

    # {a command of planctl => the output that the release shows for it}
    def sessions
      texts = blocks.map(&:text) + glob('examples/traces/*.txt').map { |file| read(file) }
      texts.flat_map { |text| text.scan(/^\$ (planctl [^\n]*)\n(.*?)(?=^\$ |\z)/m) }.to_h
    end

    # The commands of planctl that examples/README.md shows without their output.
    def commands
      read('examples/README.md').scan(/^ {4}(planctl [^>\n]*)/).flatten.map(&:strip)
    end

    # The files of plans, or their modules if they have one.
    def plans
      files.keys.grep(/\.plan\z/).map { |file| file[%r{\A(examples/)?modules/\w+}] || file }.uniq
    end

    def manifests
      unnamed_code.reject { |block| block.place.start_with?('docs/plan-language.md') }
    end

    private

    def read(file)
      File.read(File.join(@source, file), encoding: 'UTF-8')
    end

    def glob(pattern)
      Dir.glob(pattern, base: @source).sort
    end

    def blocks
      @blocks ||= glob('{README.md,docs/*.md,examples/README.md}').flat_map do |page|
        read(page).to_enum(:scan, /^```(\w*)\n(.*?)^```$/m).map do
          match = Regexp.last_match
          Block.new("#{page}:#{match.pre_match.count("\n") + 1}", match[1], match[2], file_of(match))
        end
      end
    end

    # A block that is a file has its name in its first line, or in the line above it.
    def file_of(match)
      match[2][/\A# (\S+\.(?:plan|pp|test\.yaml))$/, 1] || match.pre_match[/`(\S+\.plan)`:\n\n\z/, 1]
    end

    # Blocks named after the module's own plans, or after a shipped example, are excerpts.
    def files
      shipped = glob('examples/**/*.{plan,pp,yaml}').to_h { |file| [file, read(file)] }
      named = blocks.select { |block| block.file && !block.file.start_with?('plans/', 'examples/') }
      shipped.merge(named.to_h { |block| [block.file, block.text] }, fragments)
    end

    def unnamed_code
      blocks.select { |block| block.language == 'puppet' && !block.file }
    end

    # The members of a plan that the language's reference shows without one.
    def fragments
      (unnamed_code - manifests).to_h { |block| ["line_#{block.place[/\d+\z/]}.plan", "plan t {\n#{block.text}}\n"] }
    end
  end
end
