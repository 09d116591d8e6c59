# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'

RSpec.describe 'tools/pack-release' do
  program = File.expand_path('../../tools/pack-release', __dir__)
  slug = 'planworks-galera-0.2.0'

  around { |example| Dir.mktmpdir { |dir| Dir.chdir(dir) { example.run } } }

  def write(path, text, mode = 0o644)
    FileUtils.mkdir_p(File.dirname(path))
    File.write(path, text)
    File.chmod(mode, path)
  end

  def run(*command, **options)
    output, status = Open3.capture2e(*command, **options)
    expect(status).to be_success, output
    output
  end

  define_method(:pack) { |output = 'pkg'| run(program, 'source', "stage/#{slug}", output) }

  before do
    write('source/bench/README.md', '')
    write('source/docs/manual.md', '')
    write("stage/#{slug}/docs/manual.md", '')
    write("stage/#{slug}/files/.gitattributes", "* -text\n")
    write("stage/#{slug}/files/bin/planctl", 'program', 0o700)
    write("stage/#{slug}/metadata.json", '{}', 0o600)
  end

  # r10k compares these names with the installed files. With a leading "./", each deployment would replace the module.
  it 'has the files at the top of the flat archive, and in a folder in the one for a Forge' do
    pack
    names = %w[docs/ docs/manual.md files/ files/.gitattributes files/bin/ files/bin/planctl metadata.json]
    expect(run('tar', '-tf', "pkg/#{slug}-flat.tgz").split).to eq(names)
    expect(run('tar', '-tf', "pkg/#{slug}.tar.gz").split).to eq(['', *names].map { |name| "#{slug}/#{name}" })
  end

  it 'lets the Puppet Server read all files, and run the programs' do
    pack
    modes = run('tar', '-tvf', "pkg/#{slug}-flat.tgz").lines.to_h { |line| line.split.values_at(-1, 0) }
    expect(modes).to include('files/bin/planctl' => '-rwxr-xr-x', 'metadata.json' => '-rw-r--r--')
  end

  it 'gives each archive a checksum file of its own' do
    pack
    checked = ["#{slug}.sha256", "#{slug}-flat.sha256"].map { |file| run('sha256sum', '--check', file, chdir: 'pkg') }
    expect(checked).to eq(["#{slug}.tar.gz: OK\n", "#{slug}-flat.tgz: OK\n"])
  end

  it 'makes the same bytes from the same files, whatever their times' do
    pack('first')
    FileUtils.touch(Dir.glob('stage/**/*'), mtime: Time.at(86_400))
    pack('second')
    run('diff', '--recursive', 'first', 'second')
  end

  { '[the manual](manual.md#top)' => '[the manual](manual.md#top)',
    '[the figures](../bench/README.md#the-build)' => 'the figures (`bench/README.md` in the source)',
    "[the\nbenchmarks](../bench)" => "the\nbenchmarks (`bench` in the source)",
    '[bench/README.md](../bench/README.md)' => '`bench/README.md` in the source',
    '[a](manual.md), [b](../bench/README.md)' => '[a](manual.md), b (`bench/README.md` in the source)',
    '`Array[String](value)`' => '`Array[String](value)`' }.each do |written, shipped|
    it "ships #{written.inspect} as #{shipped.inspect}" do
      write("stage/#{slug}/docs/page.md", "See #{written}.\n")
      pack
      expect(run('tar', '-xOf', "pkg/#{slug}-flat.tgz", 'docs/page.md')).to eq("See #{shipped}.\n")
    end
  end
end
