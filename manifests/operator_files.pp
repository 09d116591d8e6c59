# @summary Installs the completion of `puppet galera` and the manual pages on an orchestrator's host.
#
# @api private
class galera::operator_files {
  # Packages of the programs have their own pages.
  $pages = if $galera::orchestrator::manage_programs { ['plan-orchestrator.8', 'planctl.1'] } else { [] }
  $files = Hash($pages.map |$page| { ["/usr/local/share/man/man${page[-1]}/${page}", "${module_directory('galera')}/docs/man/${page}"] })
  + { '/etc/bash_completion.d/puppet_galera' => 'galera/completion.bash' }

  unless $pages.empty {
    galera::shared_resource('file', '/usr/local/share/man', { 'ensure' => 'directory' })
  }

  $files.filter |$_, $source| { find_file($source) }.each |$path, $source| {
    galera::shared_resource('file', $path.regsubst('/[^/]*\z', ''), { 'ensure' => 'directory' })

    galera::shared_resource('file', $path, {
        'ensure' => 'file', 'owner' => 'root', 'group' => 'root', 'mode' => '0644', 'content' => file($source),
    })
  }
}
