# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/checks/guide'

RSpec.describe Lab::Guide do
  let(:site) do
    <<~PP
      node 'puppet.lab.test' {
        galera::cluster { 'cluster_1':
          cluster_size => 3,
        }
      }
      node default {}
    PP
  end

  it 'puts a resource into the place of the one that is there, as deep as that' do
    shown = "galera::cluster { 'cluster_1':\n  cluster_size => 4,\n}\n"
    expect(described_class.put_into(site, shown)).to eq(site.sub('3', '4'))
  end

  it 'keeps what a resource has besides, as deep as that' do
    site = <<~PP
      class { 'galera::member':
        cluster    => 'shop',
        parameters => {
          'sst_tls' => true,
          'wait'    => 60,
        },
      }
    PP
    shown = "class { 'galera::member':\n  ensure => absent,\n  parameters => {\n    'wait' => 90,\n  },\n}\n"
    expect(described_class.put_into(site, shown))
      .to eq(site.sub("'wait'    => 60", "'wait' => 90").sub("  },\n}", "  },\n  ensure => absent,\n}"))
  end

  it 'puts what is new behind all else' do
    shown = "node 'db4.lab.test' {\n}\n"
    expect(described_class.put_into(site, shown)).to eq("#{site}\n#{shown}")
  end

  it 'knows where a line is typed, and refuses one that does not say it' do
    commands = described_class.commands("puppet# puppet agent -t\nclone$ ./run-tests\n")
    expect(commands.map(&:to_a)).to eq([['puppet', 'puppet agent -t'], ['clone', './run-tests']])
    expect { described_class.commands("puppet agent -t\n") }.to raise_error(Lab::Error, /no prompt says/)
  end

  it 'finds the sections of a page, their steps, and whose whole text a step is' do
    guide = described_class.new('docs/how-to.md', domain: 'lab.test')
    expect(guide.headings).to include('Add a member', 'Replace a machine')
    expect(guide.steps('Add a member').map(&:kind)).to eq(%w[puppet console])
    authors = described_class.new('docs/trying-plans.md', domain: 'lab.test')
    expect(authors.steps('Run a plan on a node').first.file).to eq('modules/hello/plans/greeter.plan')
  end

  # The scenarios install the module by the first block, and copy the example before the second one.
  it 'finds the example of the README and the commands of its setup' do
    readme = described_class.new('README.md', domain: 'lab.test')
    expect(readme.steps('Example').map(&:kind)).to eq(%w[puppet])
    expect(readme.steps('Example').first.text).to match(/^node 'puppet.lab.test' \{\n.*^node [^\n]*db/m)
    commands = readme.steps('Setup').map { |step| described_class.commands(step.text).last.line }
    expect(commands).to match([/\Apuppet module install /, 'puppet galera status'])
  end
end
