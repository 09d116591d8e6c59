# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'

# In a clone of a small project, whose releases are small, too. Git knows nothing of who runs the specs.
RSpec.describe 'tools/release-branch' do
  # What Git would change, or leave out, if it were let.
  odd_files = {
    'lib/puppet_x/galera/native/x86_64-gnu/plan_engine.so' => "\x7FELF\0\r\n\0\n".b,
    'files/bin/planctl' => "\x7FELF\0$Id$\n".b, 'files/start' => "#!/bin/sh\nexit\n",
    'templates/dos.epp' => "one\r\ntwo\r\n", 'data/none' => '', 'docs/$Id$ and more.md' => "$Format:%H$ $Id$ Grüße\n"
  }
  programs = %w[files/bin/planctl files/start]

  around do |example|
    Dir.mktmpdir do |dir|
      @dir = dir
      File.write("#{dir}/gitconfig", "[user]\nname = Somebody\nemail = somebody@example.com\n")
      git('init', '--quiet', '--bare', '--initial-branch=main', 'origin.git')
      git('clone', '--quiet', 'origin.git', 'clone')
      write('clone/tools/release-branch', File.read(File.expand_path('../../tools/release-branch', __dir__)), 0o755)
      write('clone/.gitignore', "*.so\n")
      commit_source
      example.run
    end
  end

  def write(path, text, mode = 0o644)
    FileUtils.mkdir_p(File.dirname("#{@dir}/#{path}"))
    File.binwrite("#{@dir}/#{path}", text)
    File.chmod(mode, "#{@dir}/#{path}")
  end

  def environment
    { 'GIT_CONFIG_GLOBAL' => "#{@dir}/gitconfig", 'GIT_CONFIG_NOSYSTEM' => '1', 'HOME' => @dir, 'TMPDIR' => @dir }
  end

  def git(*arguments, at: '.')
    output, status = Open3.capture2e(environment, 'git', *arguments, chdir: "#{@dir}/#{at}")
    raise "git #{arguments.join(' ')}: #{output}" unless status.success?

    output.chomp
  end

  def commit_source
    git('add', '--all', at: 'clone')
    git('commit', '--quiet', '--message', 'Source', at: 'clone')
    git('push', '--quiet', 'origin', 'HEAD', at: 'clone')
  end

  # An archive as tools/build-release makes them; its path.
  define_method(:archive) do |version, more = {}|
    folder = "planworks-galera-#{version}"
    files = odd_files.merge('metadata.json' => JSON.generate(name: 'planworks-galera', version: version), **more)
    FileUtils.rm_rf("#{@dir}/#{folder}")
    files.compact.each { |name, text| write("#{folder}/#{name}", text, programs.include?(name) ? 0o755 : 0o644) }
    system('tar', '-czf', "#{@dir}/#{folder}.tar.gz", '-C', @dir, folder, exception: true)
    "#{@dir}/#{folder}.tar.gz"
  end

  def run(*arguments, at: 'clone')
    output, status = Open3.capture2e(environment, "#{@dir}/#{at}/tools/release-branch", *arguments, chdir: @dir)
    [output, status.exitstatus]
  end

  # Its last line, which is a command.
  def release(*arguments, at: 'clone')
    output, code = run(*arguments, at: at)
    expect(code).to eq(0), output
    output.lines(chomp: true).last
  end

  def refs(at: 'clone')
    git('for-each-ref', '--format=%(refname) %(objectname)', at: at)
  end

  def subjects(ref)
    git('log', '--format=%s', ref, at: 'clone').lines(chomp: true)
  end

  # Each file's mode and bytes.
  def files(folder)
    names = Dir.glob('**/*', File::FNM_DOTMATCH, base: "#{@dir}/#{folder}").reject { |name| name.start_with?('.git/') }
    paths = names.to_h { |name| [name, "#{@dir}/#{folder}/#{name}"] }.select { |_, path| File.file?(path) }
    paths.transform_values { |path| [File.executable?(path), File.binread(path)] }
  end

  it 'gives everybody who clones the branch or the tag exactly the files of the archive' do
    File.write("#{@dir}/gitconfig", "[core]\nautocrlf = input\nattributesFile = #{@dir}/attributes\n", mode: 'a')
    File.write("#{@dir}/attributes", "* text ident export-subst\n")
    push = release(archive('0.2.0'))
    expect(push).to eq('git push origin release v0.2.0')
    git(*push.split.drop(1), at: 'clone')
    File.write("#{@dir}/gitconfig", '')
    %w[release v0.2.0].each do |ref|
      git('clone', '--quiet', '--branch', ref, 'origin.git', ref)
      expect(files(ref)).to eq(files('planworks-galera-0.2.0'))
    end
  end

  it 'keeps scripts, templates and plans without a CR where Git has one put into all text' do
    names = %w[files plans templates].map { |folder| "#{folder}/.gitattributes" }
    own = names.to_h { |name| [name, File.read(File.expand_path("../../#{name}", __dir__))] }
    release(archive('0.2.0', 'plans/a.plan' => "plan a { }\n", 'README.md' => "one\n", **own))
    File.write("#{@dir}/gitconfig", "[core]\nautocrlf = true\n")
    git('clone', '--quiet', '--branch', 'release', 'clone', 'module')
    wanted = files('planworks-galera-0.2.0').merge('README.md' => [false, "one\r\n"])
    keep = ->(all) { all.slice('README.md', *all.keys.grep(%r{\A(files|plans|templates|lib)/})) }
    expect(keep.call(files('module'))).to eq(keep.call(wanted))
  end

  it 'does not commit the same release twice, and adds a commit for another one' do
    release(archive('0.2.0'))
    before = refs
    release(archive('0.2.0'))
    expect(refs).to eq(before)
    release(archive('0.10.0', 'data/new' => 'x'))
    expect(subjects('release')).to eq(['planworks-galera 0.10.0', 'planworks-galera 0.2.0'])
    tagged = git('rev-parse', 'v0.10.0', 'v0.2.0', at: 'clone')
    expect(git('rev-parse', 'release', 'release^', at: 'clone')).to eq(tagged)
  end

  it 'leaves what is checked out alone, with all changes in it' do
    write('clone/new', 'not added')
    write('clone/.gitignore', "*.o\n")
    git('add', '.gitignore', at: 'clone')
    index = File.binread("#{@dir}/clone/.git/index")
    before = [git('status', at: 'clone'), files('clone')]
    release(archive('0.2.0'))
    expect(File.binread("#{@dir}/clone/.git/index")).to eq(index)
    expect([git('status', at: 'clone'), files('clone')]).to eq(before)
  end

  it 'only tags a release that is older than the branch' do
    release(archive('0.10.0'))
    expect(release(archive('0.9.1', 'data/new' => 'x'))).to eq('git push origin release v0.9.1')
    expect(subjects('release')).to eq(['planworks-galera 0.10.0'])
    expect(git('show', 'v0.9.1:data/new', at: 'clone')).to eq('x')
  end

  it 'goes on from the branch at the remote' do
    git(*release(archive('0.2.0')).split.drop(1), at: 'clone')
    git('clone', '--quiet', 'origin.git', 'other')
    git(*release(archive('0.3.0'), at: 'other').split.drop(1), at: 'other')
    git('fetch', '--quiet', at: 'clone')
    release(archive('0.4.0'))
    expect(subjects('release').map { |subject| subject[/\S+\z/] }).to eq(%w[0.4.0 0.3.0 0.2.0])
  end

  # A fake: it packs what the spec has made, and builds nothing.
  it 'makes the archive itself, from a source whose changes are all committed' do
    write('clone/tools/build-release', "#!/bin/sh -e\nmkdir \"$2\"\ncp '#{archive('0.2.0')}' \"$2\"\n", 0o755)
    output, code = run
    expect([output, code]).to match([%r{no commit:\n  \?\? tools/build-release\n  Commit them}, 1])
    commit_source
    release
    expect(git('log', '-1', '--format=%B', 'v0.2.0', at: 'clone'))
      .to eq("planworks-galera 0.2.0\n\nBuilt from #{git('rev-parse', 'main', at: 'clone')}.\n")
  end

  describe '--push' do
    def published
      git('log', '--format=%s%d', 'release', at: 'origin.git').lines(chomp: true)
    end

    it 'goes from a clone to the pushed branch' do
      write('clone/tools/install-dependencies', "#!/bin/sh\ntouch ../installed\n", 0o755)
      write('clone/tools/build-release',
            "#!/bin/sh -e\ntest -f ../installed\nmkdir \"$2\"\ncp '#{archive('0.2.0')}' \"$2\"\n", 0o755)
      commit_source
      release('--push', 'origin')
      expect(published).to eq(['planworks-galera 0.2.0 (tag: v0.2.0, release)'])
    end

    it 'continues a branch that the clone has never fetched, and accepts a release that is published already' do
      %w[second third].each { |name| git('clone', '--quiet', '--depth=1', "file://#{@dir}/origin.git", name) }
      release('--push', 'origin', archive('0.2.0'))
      release('--push', './origin.git', archive('0.3.0'), at: 'second')
      release('--push', 'origin', archive('0.2.0'), at: 'third')
      expect(published).to eq(['planworks-galera 0.3.0 (tag: v0.3.0, release)', 'planworks-galera 0.2.0 (tag: v0.2.0)'])
    end

    it 'refuses a remote that it cannot read before it builds' do
      expect(run('--push', 'nowhere')).to match([/nowhere cannot be read \(see above\)\n\z/, 1])
    end
  end

  describe 'refuses, and changes nothing, when' do
    def expect_refusal(saying, *arguments)
      before = refs
      output, code = run(*arguments)
      expect(output).to match(saying)
      expect([code, refs]).to eq([1, before])
    end

    it 'the version has a tag already and other content' do
      release(archive('0.2.0'))
      expect_refusal(%r{tag v0\.2\.0 is there, with other content:\n +data/new\n.*version.*metadata\.json},
                     archive('0.2.0', 'data/new' => 'x'))
    end

    it 'Git does not know who commits' do
      File.write("#{@dir}/gitconfig", '')
      expect_refusal(/does not know who commits.*\n +git config user\.name/, archive('0.2.0'))
    end

    it 'the archive is none, or of something else' do
      write('notes.tar.gz', 'no archive')
      expect_refusal(/notes\.tar\.gz cannot be unpacked/, "#{@dir}/notes.tar.gz")
      expect_refusal(/nowhere: No such file/, "#{@dir}/nowhere")
      expect_refusal(/no native parts.*build-release/, archive('0.2.0', 'files/bin/planctl' => nil))
      expect_refusal(/no release of a module/, archive('0.2.0', 'metadata.json' => nil))
    end

    it 'Git would give out other files than the archive has' do
      expect_refusal(%r{not come out of Git as it is:\n  files/start\n\z},
                     archive('0.2.0', 'files/.gitattributes' => 'start text eol=crlf'))
    end

    it 'a branch of the source has that name' do
      git('branch', 'release', at: 'clone')
      expect_refusal(/holds no releases.*git branch --move release/, archive('0.2.0'))
    end

    it 'somebody else has published other releases' do
      release(archive('0.2.0'))
      git('clone', '--quiet', 'origin.git', 'other')
      git(*release(archive('0.3.0'), at: 'other').split.drop(1), at: 'other')
      git('fetch', '--quiet', at: 'clone')
      expect_refusal(%r{the other way round.*\n +git branch --force release origin/release}, archive('0.4.0'))
    end

    it 'the branch is checked out somewhere' do
      release(archive('0.2.0'))
      git('worktree', 'add', '--quiet', '../elsewhere', 'release', at: 'clone')
      expect_refusal(/release is checked out.*\n*.*git switch/, archive('0.3.0'))
    end

    it 'it is in no clone of its own' do
      FileUtils.rm_rf("#{@dir}/clone/.git")
      output, code = run(archive('0.2.0'))
      expect([output, code]).to match([/not a git repository/, 1])
      git('init', '--quiet')
      expect(run(archive('0.2.0'))).to match([/but a folder of/, 1])
    end
  end
end
