# frozen_string_literal: true

require_relative '../puppet_x/galera/member/member_fact'

Facter.add(:galera) do
  confine kernel: 'Linux'
  setcode { PuppetX::Galera::MemberFact.new.value }
end
