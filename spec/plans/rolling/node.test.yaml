# The node's plan with the findings that each test dictates
plan: galera::rolling::judged_group
files: [judged_group.plan, ../../../plans/rolling/group.plan, ../../../plans/rolling/service.plan]
members:
  a: { plan: galera::rolling::service, set: { host: a, service: web } }
  b: { plan: galera::rolling::service, set: { host: b, service: web } }
resources:
  Galera_rolling_step:
    result: unchanged
    data: &fine { step: $resource.step, resource: 'Service[web]', noop: false, running: true, pending: false, restarted: false, unhealthy: false }

tests:
  a change that a check has refused asks for no turn:
    - &formed { run: [a, b] }
    - run: a
      resources: { a: { Galera_rolling_step: { result: failed, data: { <<: *fine, pending: true, refused: ['Exec[nginx -t]'] } } } }
      log: the restart of web waits for Exec[nginx -t] to succeed
    - expect: ["codes_of('a') == ['restart_held']", restarting().empty]

  a service asks when the one that comes first on its node has restarted:
    - *formed
    - run: a
      resources:
        a:
          Galera_rolling_step[check web]: &behind { result: unchanged, data: { <<: *fine, pending: true, behind: ['Service[api]'] } }
          Galera_rolling_step[follow web]: *behind
      log: the restart of web waits for that of Service[api]
    - expect: codes_of('a') == ['restart_held']
    - run: a
      resources:
        a:
          Galera_rolling_step[check web]: *behind
          Galera_rolling_step[follow web]: &pending { result: unchanged, data: { <<: *fine, pending: true } }
    - expect: { 'galera::rolling::service[a]': $found.step == 'restart' }

  a failed command stops the roll, and its node tries again:
    - *formed
    - run: a
      resources:
        a:
          Galera_rolling_step[check web]: *pending
          Galera_rolling_step[restart web]: &stopped { result: failed, data: { <<: *fine, pending: true, failed: before } }
    - { run: b, resources: { b: { 'Galera_rolling_step[check web]': *pending } }, log: 'it is not available on a; correct that first' }
    - run: a
      resources:
        a:
          Galera_rolling_step[check web]: *stopped
          Galera_rolling_step[restart web]: { result: changed, data: *fine }
    - expect: codes_of('a').empty
