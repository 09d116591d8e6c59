# frozen_string_literal: true

require_relative '../machines/debian_packages'

# Applications from Debian's packages, on the proxy's host. They know nothing of Galera.
module Lab
  # Steps of that scenario.
  class Scenario
    APPLICATION_PACKAGES = %w[mediawiki nginx-light php-cli php-mysql php-intl redmine redmine-mysql dbconfig-no-thanks
                              percona-toolkit mariadb-client].freeze
    APPLICATION_PASSWORD = 'Not-a-secret-1'
    WIKI = 'php /usr/share/mediawiki/maintenance'
    REDMINE = 'cd /usr/share/redmine && RAILS_ENV=production REDMINE_LANG=en bundle exec'

    private

    def on_application_host(script)
      proxies.first.machine.run('bash', '-euo', 'pipefail', '-c', "{ #{script}; } 2>&1")
    end

    def application_client(program = 'mariadb')
      "#{program} --host=127.0.0.1 --user=site --password=#{APPLICATION_PASSWORD}"
    end

    def install_applications
      DebianPackages.offer(proxies.first.machine, 'applications', APPLICATION_PACKAGES)
      on_application_host("echo 'redmine redmine/current-instances string' | debconf-set-selections; " \
                          "DEBIAN_FRONTEND=noninteractive apt-get -qq -y install #{APPLICATION_PACKAGES.join(' ')}")
      schemas = %w[wiki redmine restored].map do |name|
        "CREATE DATABASE #{name} CHARACTER SET utf8mb4; GRANT ALL ON #{name}.* TO site;"
      end
      gate_sql(member(1), "CREATE USER site IDENTIFIED BY '#{APPLICATION_PASSWORD}'; GRANT PROCESS, " \
                          "REPLICATION SLAVE, BINLOG MONITOR, SLAVE MONITOR ON *.* TO site; #{schemas.join}")
    end

    def edit_wiki(text)
      proxies.first.machine.try('sh', '-c', "echo #{text} | #{WIKI}/edit.php --conf /root/LocalSettings.php Trial 2>&1")
    end

    # Its table `searchindex` is MyISAM.
    def run_mediawiki
      on_application_host("#{WIKI}/install.php --confpath /root --dbserver 127.0.0.1 --dbname wiki --dbuser site " \
                          "--dbpass #{APPLICATION_PASSWORD} --pass #{APPLICATION_PASSWORD} Wiki admin")
      edit_wiki('aardvark')
      note await_status(/writes to `wiki`.`searchindex` are refused/, /ALTER TABLE name ENGINE = InnoDB/)
      on_application_host("#{application_client} -e 'ALTER TABLE wiki.searchindex ENGINE = InnoDB'; " \
                          "#{WIKI}/update.php --conf /root/LocalSettings.php --quick")
      expect edit_wiki('bandicoot').ok?, 'MediaWiki cannot save a page'
      await_on_all("SELECT COUNT(*) FROM wiki.searchindex WHERE MATCH (si_text) AGAINST ('bandicoot')", '1')
    end

    # The default data comes before the last migrations, so that these change tables with rows.
    def run_redmine
      settings = { 'adapter' => 'mysql2', 'host' => '127.0.0.1', 'database' => 'redmine', 'username' => 'site',
                   'password' => APPLICATION_PASSWORD, 'encoding' => 'utf8mb4' }
      proxies.first.machine.write('/var/lib/redmine/default/config/database.yml', { 'production' => settings }.to_yaml)
      on_application_host('mkdir -p /var/lib/redmine/default/{log,tmp,files}; cd /usr/share/redmine; bundle --local')
      on_application_host("export SECRET_KEY_BASE=lab; #{REDMINE} rake db:migrate; " \
                          "#{REDMINE} rake redmine:load_default_data; " \
                          "#{REDMINE} rake db:rollback STEP=15; #{REDMINE} rake db:migrate; #{REDMINE} rails runner " \
                          '\'project = Project.create!(name: "Shop", identifier: "shop"); 50.times { |n| ' \
                          'Issue.create!(project: project, tracker: Tracker.first, author: User.first, ' \
                          'subject: n.to_s) }\'')
      await_on_all('SELECT COUNT(*) FROM redmine.issues', '50')
    end

    def restore_dump
      on_application_host("#{application_client('mariadb-dump')} --single-transaction redmine | " \
                          "#{application_client} restored")
      await_on_all('SELECT COUNT(*) FROM restored.issues', '50')
    end

    # Its triggers need SUPER, as on any server with a binary log.
    def change_schema_online
      gate_sql(member(1), 'GRANT SUPER ON *.* TO site')
      on_application_host("pt-online-schema-change --alter 'ADD due INT NOT NULL DEFAULT 7' --execute " \
                          "--recursion-method none h=127.0.0.1,u=site,p=#{APPLICATION_PASSWORD},D=redmine,t=issues")
      await_on_all('SELECT SUM(due) FROM redmine.issues', '350')
    end
  end
end

Lab::Scenario.define 'applications', 'MediaWiki, Redmine, a dump and an online schema change, through the proxy' do
  with_application_proxy do |writer|
    transfers = full_transfers
    expect_databases_untouched do
      %i[install_applications run_mediawiki run_redmine restore_dump change_schema_online].each do |step|
        note step.to_s.tr('_', ' ')
        send(step)
      end
      await_status(*Lab::Scenario::SETTLED)
    end
    note planned('compare')
    expect full_transfers == transfers, 'a member has taken a full transfer'
    expect_writer writer
  end
end
