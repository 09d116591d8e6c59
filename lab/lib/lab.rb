# frozen_string_literal: true

# A lab of real machines on one host: see lab/README.md.
module Lab
end

%w[
  settings shell machines/cgroup machines/network machines/platform machines/disk machines/machine machines/firmware
  machines/imitation machines/roots site/release site/environment site/agent_run site/server site/status
  checks/told_status site/cluster site/saved_cluster site/cluster_table benchmarks/hand_formation
  benchmarks/hand_recovery cli
].each { |part| require_relative "lab/#{part}" }
