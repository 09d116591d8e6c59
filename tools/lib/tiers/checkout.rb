# frozen_string_literal: true

require 'open3'
require 'tmpdir'
require_relative 'error'

module Tiers
  # What Git knows of the project's directory.
  class Checkout
    # The commit, with a mark if files differ from it. An unpacked archive has none.
    def commit
      name, status = Open3.capture2e('git', 'describe', '--always', '--abbrev=8', '--dirty', '--exclude=*')
      status.success? ? name.strip : 'unknown'
    end

    # Git's name for the content of all files that it does not ignore, whether they are committed or not. The user's
    # index stays as it is.
    def tree
      @tree ||= Dir.mktmpdir do |folder|
        index = { 'GIT_INDEX_FILE' => File.join(folder, 'index') }
        git('read-tree', 'HEAD', environment: index)
        git('add', '--all', environment: index)
        git('write-tree', environment: index).strip
      end
    end

    # The commit at which the current branch has left its upstream branch, or else main
    def base
      git('merge-base', 'HEAD', knows?('@{upstream}') ? '@{upstream}' : 'main').strip
    end

    # Git prunes the tree of uncommitted files after two weeks.
    def knows?(revision)
      system('git', 'cat-file', '-e', revision, err: File::NULL) == true
    end

    # The files that differ from those of a commit or tree. A renamed file counts under both names.
    def changed_since(revision)
      (@changed ||= {})[revision] ||= git('diff', '-z', '--name-only', '--no-renames', revision, tree, '--').split("\0")
    end

    def files
      git('ls-tree', '-z', '-r', '--name-only', tree).split("\0")
    end

    private

    def git(*arguments, environment: {})
      output, errors, status = Open3.capture3(environment, 'git', *arguments)
      status.success? ? output : raise(Error, "git #{arguments.join(' ')}: #{errors.strip}")
    end
  end
end
