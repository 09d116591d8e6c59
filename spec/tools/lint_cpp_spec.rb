# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'

# The real linters and their configuration, on a small tree without Git history.
RSpec.describe 'tools/lint-cpp' do
  let(:root) { Dir.mktmpdir }
  let(:environment) { { 'XDG_CACHE_HOME' => "#{root}/cache" } }
  let(:untidy) { "inline int* nothing() { return 0; }\n" }

  def file(path, text)
    FileUtils.mkdir_p(File.dirname("#{root}/#{path}"))
    File.write("#{root}/#{path}", text)
  end

  def lint(*arguments)
    output, status = Open3.capture2e(environment, "#{root}/tools/lint-cpp", *arguments, chdir: root)
    [output, status.success?]
  end

  before do
    project = File.expand_path('../..', __dir__)
    FileUtils.mkdir_p(%W[#{root}/tools #{root}/bench])
    %w[tools/lint-cpp .clang-format .clang-tidy].each { |path| FileUtils.cp("#{project}/#{path}", "#{root}/#{path}") }
    file 'tools/lint-cpp.exempt', "native/base/old.cc\nnative/base/old.h\n"
    file 'native/base/old.h', "inline int*   old( ) { return 0; }\n"
    file 'native/base/old.cc', "#include   \"base/old.h\"\n"
    command = "c++ -std=c++20 -I#{root}/native -Werror -Wno-restrict -c native/base/old.cc"
    file 'build/dev/compile_commands.json', [{ directory: root, command: command, file: 'native/base/old.cc' }].to_json
  end

  after { FileUtils.rm_rf(root) }

  it 'skips exempt files, also where a checked file includes them' do
    expect(lint).to eq(["lint-cpp: no files to check\n", true])
    file 'native/base/new.cc', "#include \"base/old.h\"\n"
    expect(lint).to match([/checked 1 files/, true])
  end

  it "checks the sources of the build's unit together, with its flags and without the exempt ones" do
    unit = 'build/dev/base/Unity/unity_1_cxx.cxx'
    file unit, %w[old one two].map { |name| "#include \"#{root}/native/base/#{name}.cc\"\n" }.join
    entry = { directory: root, command: "c++ -DONE=1 -I#{root}/native -c #{root}/#{unit}", file: "#{root}/#{unit}" }
    file 'build/dev/compile_commands.json', [entry].to_json
    file 'native/base/one.cc', "const int one = ONE;\n"
    file 'native/base/two.cc', "const int two = one + 1;\n"
    expect(lint).to match([/checked 2 files/, true])
    file 'native/base/two.cc', untidy
    expect(lint).to match([/two\.cc:1:.*nullptr/, false])
  end

  it 'allows 120 columns, and wraps longer lines with --fix' do
    file 'native/tests/new_test.cc', "int #{'a' * 111} = 1;\n"
    expect(lint).to match([anything, true])
    file 'native/tests/new_test.cc', "int #{'a' * 112} = 1;\n"
    expect(lint).to match([/new_test\.cc:1:.*clang-format/, false])
    expect(lint('--fix')).to match([anything, true])
  end

  it 'fails on a finding of clang-tidy in a source' do
    file 'native/base/new.cc', untidy
    expect(lint).to match([/new\.cc:1:.*modernize-use-nullptr/, false])
  end

  it 'fails on a finding in a header, whether or not a checked source includes it' do
    file 'native/base/new.h', "#pragma once\n#{untidy}"
    expect(lint).to match([/new\.h:2:.*modernize-use-nullptr/, false])
    file 'native/base/new.cc', "#include \"base/new.h\"\n"
    expect(lint).to match([/new\.h:2:.*modernize-use-nullptr/, false])
  end

  describe 'a source that has passed' do
    before do
      file 'native/base/new.h', "#pragma once\n#ifdef UNTIDY\n#{untidy}#endif\n"
      file 'native/base/new.cc', "#include \"base/new.h\"\n\n#include \"base/old.h\"\n"
      expect(lint).to match([anything, true])
    end

    def change(path, old, new)
      file path, File.read("#{root}/#{path}").sub(old, new)
    end

    it 'is not given to clang-tidy again' do
      real = Open3.capture2('sh', '-c', 'command -v clang-tidy-14').first.chomp
      file 'bin/clang-tidy-14', "#!/bin/sh\n[ \"$1\" = --version ] && exec #{real} --version\n"
      File.chmod(0o755, "#{root}/bin/clang-tidy-14")
      environment['PATH'] = "#{root}/bin:#{ENV.fetch('PATH')}"
      expect(lint).to eq(["lint-cpp: checked 2 files\n", true])
    end

    { 'an included file' => ['native/base/new.h', 'ifdef', 'ifndef'],
      'a flag' => ['build/dev/compile_commands.json', '-Werror', '-DUNTIDY'],
      'the configuration' => ['.clang-tidy', 'bugprone-*,', 'bugprone-*, llvm-header-guard,'] }.each do |what, edit|
      it "is checked again when #{what} changes, and until it passes" do
        change(*edit)
        2.times { expect(lint).to match([/new\.h:\d+:.*error: /, false]) }
      end
    end

    it 'is checked again when a header is no longer exempt' do
      change 'tools/lint-cpp.exempt', "native/base/old.h\n", ''
      expect(lint).to match([/old\.h:1:.*modernize-use-nullptr/, false])
    end
  end
end
