# frozen_string_literal: true

# Returns a plan with everything that it uses (other plans and type aliases) as source text, from the module path of the
# environment. The catalog contains it, so every process runs the version with which its catalog was compiled.
#
# If `planctl` is installed, an error in a plan stops the compilation, with file, line, column and source line.
Puppet::Functions.create_function(:'galera::plan_bundle', Puppet::Functions::InternalFunction) do
  # @param plan The name of the plan.
  # @return [Hash] The bundle: `format`, `plan`, `digest` and `files`, each with `path` and `text`.
  # @example The plan of a member
  #   galera::plan_bundle('galera::host')
  dispatch :plan_bundle do
    scope_param
    param 'Pattern[/\A(::)?[a-z][a-z0-9_]*(::[a-z][a-z0-9_]*)*\z/]', :plan
    return_type 'Hash[String, Data]'
  end

  def plan_bundle(scope, plan)
    call_function('galera::require_release')
    modules = scope.environment.modules.to_h { |mod| [mod.name, mod.path] }
    bundle = call_function('galera::library', 'plan/compiler/bundler').bundle(plan, modules)
    programs = File.join(modules.fetch('galera', ''), 'files', 'bin')
    call_function('galera::library', 'plan/compiler/checker').check(bundle, programs, modules)
    bundle
  end
end
