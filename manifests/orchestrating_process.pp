# @summary A process of any plan in the orchestrator, declared on the orchestrator's host.
#
# Its members are processes on nodes (`plan_process`) whose parameter `cluster` is this title. The plan comes from the
# module path of the environment in which this manifest is compiled. Usually a define of your own declares this
# resource, as `galera::cluster` does.
#
# @example Your own plan in plans/site.plan of the module shop
#   # plan shop::site inherits orchestrator[Shop::Node] { … }
#   galera::orchestrating_process { 'shop_1':
#     plan       => 'shop::site',
#     parameters => { 'motto' => 'fresh' },
#   }
#
# @param plan
#   The name of the plan.
# @param ensure
#   `absent` removes the declaration. The members keep running.
# @param parameters
#   Values for the public variables of the plan.
# @param process
#   The reference that identifies the process and never changes. A define uses its own, such as `Shop::Site[shop_1]`.
define galera::orchestrating_process (
  Pattern[/\A[a-z]\w*(::[a-z]\w*)*\z/] $plan,
  Enum['present', 'absent']            $ensure  = 'present',
  String[1]                            $process = "Galera::Orchestrating_process[${title}]",
  Hash[Variant[Pattern[/\A[a-z_]\w*\z/], Pattern[/\A\w+::\w+\z/]], Any, 0, 64] $parameters = {},
) {
  unless $title =~ Galera::Cluster_title {
    fail("${process}: the title '${title}' is not a valid cluster name: use at most 32 letters, digits and _ . -")
  }

  include galera::orchestrator

  $declaration = {
    'resource'   => $process,
    'title'      => $title,
    'plan'       => $plan,
    'parameters' => $parameters,
    'bundle'     => galera::plan_bundle($plan),
  }

  $file_ensure = $ensure ? {
    'present' => file,
    default   => absent,
  }

  file { "${galera::orchestrator::config_dir}/clusters.d/${title}.json":
    ensure    => $file_ensure,
    owner     => 'root',
    group     => $galera::orchestrator::user,
    mode      => '0640',
    content   => galera::to_json($declaration),
    # The plans are in it, in one line.
    show_diff => false,
    notify    => Exec['reload plan-orchestrator'],
    before    => Service['plan-orchestrator'],
  }
}
