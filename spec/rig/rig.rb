# frozen_string_literal: true

require 'fileutils'
require 'forwardable'
require 'open3'
require 'timeout'
require_relative 'member'

# Starts real servers without a lab, under tools/with-mariadb. spec/README.md shows how.
module Rig
  CLUSTER = 'cluster_1'
  # For several servers on one machine
  SMALL = { settings: ['innodb_log_file_size = 16M'], provider: ['gcache.size=16M'] }.freeze
  FAKES = {
    '/usr/bin/logger' => 'shift 4; if [ $# = 0 ]; then cat; else echo "$@"; fi >>"${UNIT_LOG:-/dev/null}"',
    '/usr/bin/journalctl' => '[ "$1" = --sync ] || sed -n "/^Starting $INVOCATION_ID/,\$p" "${UNIT_LOG:-/dev/null}"',
    '/usr/sbin/systemctl' => <<~SH
      case $* in show*ExecStart*mariadb.service) ;; *) exec /usr/bin/systemctl "$@" ;; esac
      echo 'ExecStart={ argv[]=#{LIBEXEC}/start-mariadbd ; ignore_errors=no }'
    SH
  }.freeze

  $LOAD_PATH << "#{ROOT}/lib"

  module_function

  # Members of one cluster, which do not run yet. +kind+: Member or a subclass, or a list of these. +home+: the first
  # member has this machine's own folders and the package's data, so that the module's classes find it by themselves.
  def members(count, kind: Member, home: false, **options)
    raise 'run this through tools/with-mariadb' unless File.directory?('/opt/rspec')

    FAKES.each { |name, script| File.write(name, "#!/bin/sh\n#{script}\n", perm: 0o755) }
    options.fetch(:release, CURRENT).install
    Array(kind).cycle.first(count).each_with_object([]).with_index(1) do |(one, all), number|
      all << one.new(number, all, home: home && number == 1, **options)
    end
  end

  # The first member starts the cluster, and is yielded. The others then join by a full transfer.
  def form(first, *others)
    first.bootstrap
    first.release.admit_joiners(first) if first.cluster.size > 1
    yield first if block_given?
    others.each(&:start)
  end

  # A running cluster of one member, at home
  def server(*settings, **options)
    members(1, home: true, settings: settings, **options).first.tap(&:bootstrap)
  end
end
