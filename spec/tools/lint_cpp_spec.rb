# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'

# The real linters and their configuration, on a small tree without Git history.
RSpec.describe 'tools/lint-cpp' do
  let(:root) { Dir.mktmpdir }
  let(:untidy) { "inline int* nothing() { return 0; }\n" }

  def file(path, text)
    FileUtils.mkdir_p(File.dirname("#{root}/#{path}"))
    File.write("#{root}/#{path}", text)
  end

  def lint(*arguments)
    output, status = Open3.capture2e("#{root}/tools/lint-cpp", *arguments, chdir: root)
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
end
