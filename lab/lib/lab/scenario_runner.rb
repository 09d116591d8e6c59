# frozen_string_literal: true

require 'optparse'

module Lab
  # The command line of lab/scenarios.
  module ScenarioRunner
    USAGE = <<~TEXT
      lab/scenarios [--platform [MEMBER=]PLATFORM]... [NAME[/ROW,...]]...: run named scenarios, or all, on the lab's real
      machines. Makes the lab first if it is not up. --platform says what members are made as, as for `lab/lab up`, where
      the scenario is not about that itself. Exits 0 only if all passed; the last line says how many did.
      lab/scenarios --list | --rows | --files: list the scenarios, the rows of those that have some, or their files.
    TEXT

    module_function

    def main(argv)
      return help if argv.intersect?(%w[-h --help help])
      return list(&:summary) if argv == ['--list']
      return list(&:file) if argv == ['--files']
      return list_rows if argv == ['--rows']

      names = take_options(argv)
      unknown = names.reject { find(it) }
      return complain(unknown) unless unknown.empty?

      raise Error, 'must be run as root' unless Process.uid.zero?

      run(names.empty? ? Scenario::REGISTRY.keys : names)
    rescue OptionParser::ParseError => e
      warn "scenarios: #{e.message}"
      2
    rescue Error => e
      warn "scenarios: #{e.message}"
      1
    end

    # Returns the names of scenarios.
    def take_options(argv)
      parser = OptionParser.new
      parser.on('--platform [MEMBER=]PLATFORM') { |value| Scenario.platforms.update(Platform.choice(value)) }
      parser.parse(argv)
    end

    # By NAME or NAME/ROW,...; nil if the scenario or one of the rows does not exist.
    def find(argument)
      name, *rows = argument.split(%r{[/,]})
      scenario = Scenario::REGISTRY[name]
      return scenario if !scenario || rows.empty?

      scenario.only(rows) if (rows - scenario.table_rows.map(&:name)).empty?
    end

    def help
      puts USAGE
      0
    end

    def list
      Scenario::REGISTRY.each_value { |scenario| puts "#{scenario.name.ljust(32)} #{yield scenario}" }
      0
    end

    def list_rows
      Scenario::REGISTRY.each do |name, scenario|
        scenario.table_rows.each { |row| puts "#{"#{name}/#{row.name}".ljust(48)} #{row.summary}" }
      end
      0
    end

    def complain(unknown)
      warn "scenarios: there is no scenario #{unknown.join(', ')}; see --list and --rows"
      2
    end

    def run(names)
      cluster = Cluster.new
      prepare(cluster)
      lines = remember_spoilt_cluster(cluster.spoilt_file) { names.map { |name| judge(find(name)) } }
      passed = lines.count { |line| line.start_with?('passed') }
      puts '', lines, "#{passed} passed, #{lines.length - passed} failed"
      passed == names.length ? 0 : 1
    end

    # A cluster that scenarios may continue with gets a new release by one agent run.
    def prepare(cluster)
      Machine.quick_puppet = true
      before = cluster.server.installed_release
      cluster.choose_platforms(Scenario.platforms)
      cluster.up(count: Scenario::MEMBERS, release: Release.find)
      return if cluster.server.installed_release == before || File.exist?(cluster.spoilt_file)

      updated = Status.whole?(cluster.members) && cluster.run(cluster.members, *AgentRun::BESIDE_WATCHER).all?(&:ok?)
      FileUtils.touch(cluster.spoilt_file) unless updated
    end

    # The next command must not go on with a cluster that this one has changed, or was interrupted on.
    def remember_spoilt_cluster(mark)
      Scenario.spoilt = File.exist?(mark)
      FileUtils.touch(mark)
      result = yield
      # A scenario that removes the lab removes the mark, too.
      usual = !Scenario.spoilt && Scenario.runs_with.to_h <= Environment::MANUAL_RUNS
      usual ? FileUtils.rm_f(mark) : FileUtils.touch(mark)
      result
    end

    # Returns the line that says whether it passed.
    def judge(scenario)
      puts '', "--- #{scenario.name}: #{scenario.summary}"
      from = Shell.now
      complaint = scenario.call
      took = format('%.1f s', Shell.now - from)
      puts "--- #{scenario.name}: #{complaint ? "FAILED: #{complaint}" : 'passed'}"
      "#{complaint ? 'FAILED' : 'passed'}  #{scenario.name} (#{took})"
    end
  end
end
