# frozen_string_literal: true

# The layers of lib/puppet_x. A file requires only its own folder and those of lower levels, so there is no circle.
class RubyLayers
  LEVELS = [
    %w[galera/system], %w[plan/shared], %w[plan/compiler plan/watcher plan/cli], %w[plan/agent],
    %w[galera/mariadb], %w[galera/member],
    %w[tuning upgrade transfer drain comparison backup snapshot emergency rolling].map { |name| "galera/#{name}" },
    %w[galera/restore galera/doctor], %w[galera/replica], %w[galera/resources galera/cli galera/background]
  ].freeze
  REQUIRE = %r{^\s*require(?:_relative ['"](?<relative>[^'"]+)| ['"]puppet_x/(?<absolute>[^'"]+))}.freeze

  def initialize(root)
    @root = root
  end

  def files
    @files ||= Dir.glob('**/*.rb', base: @root).sort
  end

  def layers
    files.filter_map { |file| layer_of(file) }.uniq
  end

  # One line for each.
  def offences
    files.flat_map do |file|
      layer_of(file) ? wrong_requires(file) : "lib/puppet_x/#{file}: is in no layer of tools/lib/ruby_layers.rb"
    end
  end

  private

  def layer_of(path)
    LEVELS.flatten.find { |layer| path.start_with?("#{layer}/") }
  end

  def level_of(path)
    LEVELS.index { |layers| layers.include?(layer_of(path)) } || LEVELS.size
  end

  def wrong_requires(file)
    File.foreach(File.join(@root, file)).with_index(1).filter_map do |line, number|
      found = REQUIRE.match(line) or next
      target = found[:absolute] || File.expand_path(found[:relative], "/#{File.dirname(file)}").delete_prefix('/')
      next if layer_of(target) == layer_of(file) || level_of(target) < level_of(file)

      "lib/puppet_x/#{file}:#{number}: requires #{target}, which is not below #{layer_of(file)}"
    end
  end
end
