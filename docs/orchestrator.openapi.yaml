openapi: 3.0.3
info:
  title: plan-orchestrator
  version: "1"
  description: >-
    The API for members and operators. Calls over TLS need a client certificate of the Puppet CA; its common name is the
    certname. docs/orchestrator-api.md lists who may use which route, and which routes the plain listener on the loopback
    address and the control socket serve. Other methods get 405 with Allow, other paths 404, invalid HTTP 400, and clients
    beyond the limits 503 with Retry-After.
    Operations with the tag internal, and their schemas, may change with any release. So may the names and values of the
    module's plans, wherever a request or a response has them.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
servers:
  - url: https://{server}:8146
    variables:
      server: {default: puppet}
  - url: http://127.0.0.1:8147
    description: status only
security:
  - certificate: []
tags:
  - {name: internal, description: only for the module's own programs}
paths:
  /plan/v1/processes/{certname}/{resource}/exchange:
    post:
      operationId: exchange
      tags: [internal]
      summary: Exchange messages between a member's process and a cluster
      description: >-
        A long poll: it returns once the sent messages are stored and either a message is ready or wait_ms has elapsed.
        Repeating a call is harmless. A newer call of the same process ends an older one that is still waiting.
      parameters:
        - {name: certname, in: path, required: true, schema: {type: string}, description: must match the client certificate}
        - {name: resource, in: path, required: true, schema: {type: string}, description: 'percent-encoded, such as Galera%3A%3AHost%5Bcluster_member%5D'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExchangeRequest'}
      responses:
        "200":
          description: the sent messages are stored; the messages to receive
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExchangeReply'}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "413": {$ref: '#/components/responses/Error'}
        "415": {$ref: '#/components/responses/Error'}
        "431": {$ref: '#/components/responses/Error'}
        "500": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/Overloaded'}
  /plan/v1/processes/{certname}/{resource}/watch:
    post:
      operationId: watch
      tags: [internal]
      summary: Report the state of a member's server, and learn whether its agent should run
      description: >-
        A watcher's report appears in the status, but never decides which member may bootstrap. The call returns when the
        response differs from the one named by `known`, or wait_ms has elapsed. A newer call of the same process ends an
        older one that is still waiting. A member whose watcher has not reported for 11 seconds counts as silent.
      parameters:
        - {name: certname, in: path, required: true, schema: {type: string}, description: must match the client certificate}
        - {name: resource, in: path, required: true, schema: {type: string}, description: 'percent-encoded, such as Galera%3A%3AHost%5Bcluster_member%5D'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WatchRequest'}
      responses:
        "200":
          description: whether the agent should run now
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WatchReply'}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
        "413": {$ref: '#/components/responses/Error'}
        "415": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/Overloaded'}
  /plan/v1/overview:
    get:
      operationId: overviews
      summary: The current health of all clusters and members; with since, waits for a change
      parameters:
        - name: since
          in: query
          description: a revision from an earlier response; the call waits until the revision changes
          schema: {type: integer, minimum: 0}
        - name: wait_ms
          in: query
          description: maximum time to wait; limited to 60000
          schema: {type: integer, minimum: 0}
        - name: max_age_ms
          in: query
          description: for a member without a watcher, how long the report of its last agent run stays valid; default 40 minutes
          schema: {type: integer, minimum: 0}
      responses:
        "200":
          description: all clusters
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Overviews'}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
  /plan/v1/orchestrators:
    get:
      operationId: orchestrators
      summary: This orchestrator's role, and all that share its store
      description: >-
        An orchestrator that is not active answers every other route below /plan/v1/ with 503 and the error standby.
      responses:
        "200":
          description: in every role
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [name, role, store, problem, orchestrators]
                properties:
                  name: {type: string, description: the certname of this host}
                  role: {type: string, enum: [active, standby, unavailable]}
                  store: {type: string, enum: [sqlite, postgresql]}
                  problem: {type: string, nullable: true, description: why the role is unavailable}
                  orchestrators:
                    type: array
                    description: those with a current heartbeat, this one included; empty while it is unavailable
                    items:
                      type: object
                      additionalProperties: false
                      required: [name, role, version]
                      properties:
                        name: {type: string}
                        role: {type: string, enum: [active, standby]}
                        version: {type: string}
        "403": {$ref: '#/components/responses/Error'}
  /plan/v1/backup:
    get:
      operationId: backup
      summary: A complete, consistent copy of the store
      responses:
        "200":
          description: an SQLite file; the daemon does nothing else while it creates it
          content:
            application/vnd.sqlite3:
              schema: {type: string, format: binary}
        "403": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/Overloaded'}
  /plan/v1/clusters:
    get:
      operationId: clusters
      summary: All clusters
      responses:
        "200":
          description: what they wait for, how many members
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Clusters'}
        "403": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: cluster
      summary: Everything about one cluster; with since, waits for a change
      parameters:
        - name: since
          in: query
          description: a revision from an earlier response; the call waits until the revision changes
          schema: {type: integer, minimum: 0}
        - name: wait_ms
          in: query
          description: maximum time to wait; limited to 60000
          schema: {type: integer, minimum: 0}
      responses:
        "200":
          description: state, members, conversations, dead letters
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/overview:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: overview
      summary: The current health of one cluster and its members
      parameters:
        - name: max_age_ms
          in: query
          description: for a member without a watcher, how long the report of its last agent run stays valid; default 40 minutes
          schema: {type: integer, minimum: 0}
        - name: blind
          in: query
          description: the caller is a proxy that reaches no health port; the overview shows that for as long as an agent run is valid
          schema: {type: integer, enum: [1]}
      responses:
        "200":
          description: the cluster
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Overview'}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/replicas:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    post:
      operationId: replica
      tags: [internal]
      summary: A replica reports its status; its admission takes the place of a rule
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [admission]
              properties:
                admission: {type: string}
                status: {type: object, description: without it the orchestrator forgets the replica}
      responses:
        "200":
          description: recorded
          content:
            application/json:
              schema: {type: object}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/replicas/{certname}/forget:
    parameters:
      - {$ref: '#/components/parameters/Title'}
      - {name: certname, in: path, required: true, schema: {type: string}}
    post:
      operationId: forgetReplica
      summary: Remove a replica from the status until it reports again
      responses:
        "200":
          description: the status no longer has it
          content:
            application/json:
              schema: {type: object}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/timeline:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: timeline
      summary: What happened to a cluster
      responses:
        "200":
          description: its last 1,000 commands and 1,000 other events, newest first
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Timeline'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/members:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: members
      summary: The members of a cluster, with their published values
      responses:
        "200":
          description: by certname and resource
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Members'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/messages:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: messages
      summary: Messages to members that they have not acknowledged, without their values
      responses:
        "200":
          description: by member, oldest first
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Messages'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/dead-letters:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: dead_letters
      summary: The last hundred dead letters, without secret values
      responses:
        "200":
          description: oldest first
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetters'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/net:
    parameters:
      - {$ref: '#/components/parameters/Title'}
    get:
      operationId: net
      summary: The actions of the cluster's plan, and what they take and send, with the number of tokens that are there now
      responses:
        "200":
          description: in the order of the plan's text
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Net'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
  /plan/v1/clusters/{title}/dead-letters/{id}/retry:
    parameters:
      - {$ref: '#/components/parameters/Title'}
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
    post:
      operationId: retry
      summary: Retry a dead letter by putting its tokens back, or sending its message
      responses:
        "200":
          description: done and stored; the cluster's state shows the result
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [cluster, id, state]
                properties:
                  cluster: {type: string}
                  id: {type: integer}
                  state: {type: string, enum: [retried]}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/Overloaded'}
  /plan/v1/clusters/{title}/inputs/{input}:
    parameters:
      - {$ref: '#/components/parameters/Title'}
      - {name: input, in: path, required: true, schema: {type: string}, description: 'a queue of the plan with `operator => true`'}
      - {name: person, in: query, schema: {type: string}, description: 'who sends it, for the timeline; nobody verifies this'}
      - {name: reason, in: query, schema: {type: string}, description: 'why, for the timeline'}
      - {name: module, in: query, schema: {type: string}, description: 'whose input is meant if an heir has one of the same name; default: the heir''s'}
    post:
      operationId: order
      summary: Send an operator input to a cluster
      description: >-
        The plan accepts the input at once or refuses it: 409 not_taken if no action takes it now, 409 refused if the action
        fails. The operator is the certname of the certificate, or, over the control socket, the account with the
        orchestrator's certname. The result is stored before the answer. A dry run uses a copy of the process and stores
        nothing; its answer is the same.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [value]
              properties:
                value: {description: "rich data of the input's type", nullable: true}
                dry_run: {type: boolean, default: false}
      responses:
        "200":
          description: the input was accepted; the result
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Taken'}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "413": {$ref: '#/components/responses/Error'}
        "415": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/Overloaded'}
  /status/v1/simple:
    get:
      operationId: simple
      summary: Whether the orchestrator runs
      responses:
        "200": {$ref: '#/components/responses/Running'}
        "503": {$ref: '#/components/responses/NotRunning'}
  /status/v1/simple/{name}:
    parameters:
      - {$ref: '#/components/parameters/ServiceName'}
    get:
      operationId: simple_of_service
      summary: Whether the service with that name runs
      responses:
        "200": {$ref: '#/components/responses/Running'}
        "404":
          description: no service has that name
          content:
            text/plain:
              schema: {type: string}
        "503": {$ref: '#/components/responses/NotRunning'}
  /status/v1/services:
    get:
      operationId: services
      summary: The status in the form of Puppet's services
      parameters:
        - {$ref: '#/components/parameters/Level'}
        - {$ref: '#/components/parameters/Timeout'}
      responses:
        "200":
          description: by name
          content:
            application/json:
              schema:
                type: object
                required: [plan-orchestrator]
                properties:
                  plan-orchestrator: {$ref: '#/components/schemas/Service'}
                additionalProperties: false
        "400": {$ref: '#/components/responses/StatusError'}
        "403": {$ref: '#/components/responses/Error'}
        "503":
          description: not running
          content:
            application/json:
              schema: {type: object}
  /status/v1/services/{name}:
    parameters:
      - {$ref: '#/components/parameters/ServiceName'}
    get:
      operationId: service
      summary: The status of the service with that name
      parameters:
        - {$ref: '#/components/parameters/Level'}
        - {$ref: '#/components/parameters/Timeout'}
        - name: service_status_version
          in: query
          schema: {type: integer, enum: [1]}
      responses:
        "200":
          description: running
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Service'}
        "400": {$ref: '#/components/responses/StatusError'}
        "403": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/StatusError'}
        "503":
          description: not running
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Service'}
  /metrics:
    get:
      operationId: metrics
      summary: Metrics for Prometheus
      parameters:
        - name: max_age_ms
          in: query
          description: for a member without a watcher, how long the report of its last agent run stays valid; default 40 minutes
          schema: {type: integer, minimum: 0}
      responses:
        "200":
          description: the text format, version 0.0.4
          content:
            text/plain:
              schema: {type: string}
        "400": {$ref: '#/components/responses/Error'}
        "403": {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    certificate: {type: mutualTLS, description: a certificate of the Puppet CA}
  parameters:
    Title: {name: title, in: path, required: true, schema: {type: string}, description: 'of the cluster, percent-encoded'}
    ServiceName: {name: name, in: path, required: true, schema: {type: string}, example: plan-orchestrator}
    Level: {name: level, in: query, schema: {type: string, enum: [critical, info, debug], default: info}}
    Timeout: {name: timeout, in: query, schema: {type: integer, minimum: 1}, description: 'seconds; has no effect, because the answer comes at once'}
  responses:
    Running:
      description: running
      content:
        text/plain:
          schema: {type: string, enum: [running]}
    NotRunning:
      description: not running; error means that the store is full
      content:
        text/plain:
          schema: {type: string, enum: [error, starting, stopping, standby, unknown]}
    StatusError:
      description: the error, in the form of Puppet's services
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [kind, msg]
            properties:
              kind: {type: string, enum: [data-invalid, service-not-found, service-status-version-not-found]}
              msg: {type: string}
    Error:
      description: the error
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    Overloaded:
      description: try again later
      headers:
        Retry-After: {schema: {type: integer}, description: seconds}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  schemas:
    Identity:
      type: object
      required: [certname, resource]
      properties:
        certname: {type: string}
        resource: {type: string, example: 'Galera::Host[cluster_member]'}
    Message:
      type: object
      required: [sequence, kind, from, to]
      properties:
        sequence: {type: integer, minimum: 1}
        kind: {type: string, enum: [send, state, join, leave, accepted, publish, dead_letter]}
        from: {$ref: '#/components/schemas/Identity'}
        to: {$ref: '#/components/schemas/Identity'}
        name: {type: string, description: 'queue, state or value'}
        value: {description: in Puppet's rich data form}
        version: {type: integer}
        plan: {type: string, description: 'when joining: the plan with which the sender was created'}
    ExchangeRequest:
      type: object
      required: [protocol, incarnation, epoch, cluster, plan, bundle, messages, acknowledged, wait_ms]
      properties:
        protocol: {type: integer, enum: [1]}
        incarnation: {type: string, pattern: '^[0-9a-f]{32}$'}
        epoch: {type: integer, description: the highest epoch that the member has seen}
        cluster: {type: string, description: title}
        plan: {type: string}
        bundle: {type: string, description: 'digest, for information'}
        admission: {type: string, maxLength: 16384, description: 'a JSON Web Signature from galera::admission: the permission to join the cluster'}
        messages: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Message'}}
        acknowledged: {type: integer, description: the last sequence number that the member has stored}
        wait_ms: {type: integer, minimum: 0, description: limited to 60000}
    ExchangeReply:
      type: object
      required: [protocol, epoch, acknowledged, messages]
      properties:
        protocol: {type: integer, enum: [1]}
        epoch: {type: integer}
        acknowledged: {type: integer, description: the last sequence number that the orchestrator has stored}
        messages: {type: array, items: {$ref: '#/components/schemas/Message'}}
    WatchRequest:
      type: object
      required: [protocol, cluster, seen]
      properties:
        protocol: {type: integer, enum: [1]}
        cluster: {type: string, description: its title}
        known: {type: string, description: the value of `known` in the last response}
        wait_ms: {type: integer, minimum: 0, description: maximum time to wait; limited to 60000}
        seen:
          type: object
          description: at most 32 plain values; these are used, others are ignored
          additionalProperties: true
          properties:
            server:
              type: string
              description: >-
                running, starting, stopping, failed; stopped: shut down cleanly by someone; held: an agent run keeps it
                stopped; down: not started since the machine booted
            sql: {type: string, description: 'ok, denied, silent (it does not answer) or none (it does not run)'}
            cluster_status: {type: string, nullable: true, description: wsrep_cluster_status}
            local_state: {type: string, nullable: true, description: wsrep_local_state_comment}
            cluster_size: {type: integer, nullable: true}
            state_uuid: {type: string, nullable: true}
            seqno: {type: integer, nullable: true}
            agent: {type: string, description: 'idle, running or disabled'}
            zero_uuid: {type: boolean, description: the server is Primary with a state UUID of all zeros}
            rejects_queries: {type: boolean}
            connections_full: {type: boolean}
            full_disk: {type: string, description: a directory of the server that has no space left}
            client: {type: string, description: 'what the client probe found: served, refused or unknown'}
            client_cause: {type: string, description: 'address, init_connect, privileges, account, login or slow'}
            client_reason: {type: string, description: the same for people}
            health_port: {type: string, description: 'available; or fault, disabled, donor, read_only, draining, other_rows, closed'}
            writes_stalled: {type: boolean, description: 'writes wait, and nothing has committed for 8 seconds'}
            weight: {type: integer, description: pc.weight}
        details:
          type: object
          description: at most 64 KiB of JSON, 8 levels deep; the plan finds its entries in `seen`
          additionalProperties: true
          properties:
            settings: {type: object, description: 'some global variables of the server, as strings'}
            components: {type: array, items: {type: object}, description: 'its last Primary components, oldest first'}
        gauges:
          type: object
          description: >-
            at most 32 plain values that may vary without a change of the member's state; the plan finds them in `seen.gauges`
          additionalProperties: true
        work:
          type: object
          description: >-
            the status files of backups and jobs, by name; at most 128 KiB of JSON, 10 levels deep. Their changes are no
            change of the member's state. The plan finds them in `seen.work`.
          additionalProperties: true
    WatchReply:
      type: object
      required: [protocol, known, run]
      properties:
        verdicts: {type: object, description: those of the member in the overview}
        protocol: {type: integer, enum: [1]}
        known: {type: string, description: changes whenever `run` changes}
        health: {type: string, description: 'of the cluster, as in its overview'}
        run:
          type: object
          nullable: true
          description: null when the agent need not run
          required: [reason]
          properties:
            reason: {type: string}
    Overviews:
      type: object
      required: [revision, now_ms, clusters]
      properties:
        revision: {type: integer}
        now_ms: {type: integer, description: the orchestrator's clock}
        clusters: {type: array, items: {$ref: '#/components/schemas/Overview'}}
    Overview:
      type: object
      required: [cluster, plan, revision, health, state, size, bootstrapped, problems, notices, waits, members, backups, decisions]
      properties:
        cluster: {type: string}
        plan: {type: string}
        revision: {type: integer}
        health: {type: string, enum: [healthy, maintenance, unknown, stopped, degraded, blocked, down, failed]}
        state: {type: string}
        size: {type: integer, nullable: true, description: how many members it should have}
        bootstrapped: {type: boolean, description: whether the cluster has ever been bootstrapped}
        paused: {type: boolean, description: whether an operator has paused its automation}
        step:
          type: object
          nullable: true
          description: the one thing to do now, which is the advice of the worst cause
          required: [code, members, text]
          properties:
            code: {type: string}
            members: {type: array, items: {type: string}, description: those that it concerns; empty for the cluster}
            text: {type: string}
        checks: {type: object, additionalProperties: true, description: the severity of each code}
        acceptances: {type: array, items: {type: object}, description: the parameter accept of galera::cluster}
        accepted: {type: array, items: {type: object}, description: the problems and notices that these set aside}
        notices:
          type: array
          description: what operators should know; it does not change the health
          items:
            type: object
            required: [member, text, next]
            properties:
              code: {type: string, description: see checks.md}
              severity: {type: string}
              tables: {type: array, nullable: true, items: {type: string}}
              member: {type: string, nullable: true, description: certname; null for the cluster as a whole}
              text: {type: string}
              next: {type: string, nullable: true}
        problems:
          type: array
          description: why it is not healthy; an entry with the health maintenance or stopped is planned work
          items:
            type: object
            required: [member, health, text, detail, next, since_ms]
            properties:
              code: {type: string, description: see checks.md}
              severity: {type: string}
              cause: {type: string, nullable: true, description: the code of the problem or wait from which this follows}
              tables: {type: array, nullable: true, items: {type: string}}
              member: {type: string, nullable: true, description: certname; null for the cluster as a whole}
              health: {type: string}
              text: {type: string, description: 'for a member, the text without its name, such as "is silent"'}
              detail: {type: string, nullable: true, description: 'figures, such as how far the member is behind'}
              next: {type: string, nullable: true, description: what to do; commands are in single quotes}
              since_ms: {type: integer, nullable: true}
              persistent: {type: boolean, description: 'the member runs, and waiting does not end the problem'}
        waits:
          type: array
          description: what the cluster waits for
          items:
            type: object
            required: [text, for, risk, next, since_ms]
            properties:
              code: {type: string, description: see checks.md}
              severity: {type: string}
              cause: {type: string, nullable: true, description: the code of the problem or wait from which this follows}
              text: {type: string, description: all of it in one sentence}
              for: {type: string}
              risk: {type: string, nullable: true}
              next: {type: string, nullable: true, description: what to do; commands are in single quotes}
              since_ms: {type: integer}
        members:
          type: array
          description: sorted by certname
          items:
            type: object
            required: [certname, resource, role, plan, state, health, position, heard_ms, watched, agent, run]
            properties:
              certname: {type: string}
              resource: {type: string}
              role: {type: integer, nullable: true}
              plan: {type: string, nullable: true}
              state: {type: string, nullable: true, description: the last reported state of the database server}
              health: {type: string}
              position: {type: string, nullable: true, description: state UUID and sequence number}
              old_position: {type: boolean, description: the position is from an earlier report}
              replication:
                type: object
                nullable: true
                properties:
                  recv_queue: {type: integer}
                  send_queue: {type: integer}
                  lag_seconds: {type: integer}
                  paused_percent: {type: integer, description: 'of the last 30 seconds, by flow control'}
              heard_ms: {type: integer, nullable: true}
              watched: {type: boolean, description: whether its watcher runs}
              agent: {type: string, nullable: true}
              run: {type: string, nullable: true, description: why its agent should run now}
              reporting: {type: boolean, description: its watcher or its agent has reported lately}
              announcement_due: {type: boolean, description: planned work should wait for its next agent run}
              unavailable: {type: boolean, description: planned work cannot count on it}
              duties:
                type: object
                nullable: true
                description: 'by duty that is limited (writer, readers, donor, backup): its level (last or no) and code'
              verdicts: {type: object, description: 'for its watcher: by code, whether that fault applies'}
              release: {type: string, nullable: true, description: of MariaDB}
              run_obstacle: {type: string, nullable: true, description: 'why its agent would not run by itself, and what to do'}
              pause:
                type: string
                nullable: true
                description: 'pending or confirmed during a pause; ending until it has reported after one'
              address: {type: string, nullable: true, description: of its database server; null for an arbitrator}
              writer:
                type: string
                nullable: true
                description: 'writer, leaving, candidate or ineligible; null until a load balancer checks /writer'
              handover: {type: string, nullable: true, description: the sessions for which its handover waits}
              proxies: {type: array, items: {type: string}, description: 'on the writer, each galera::haproxy that reaches it'}
              restart_order: {type: integer, nullable: true, description: how many members come before it in a rolling restart}
              milestones: {type: object, nullable: true, additionalProperties: true, description: 'sentences for the timeline, by topic'}
              turn: {type: string, description: 'only in a galera::rolling_group: has, waits or none'}
              service: {type: string, description: 'only in a galera::rolling_group: the service that takes turns'}
              order: {type: string, nullable: true, description: "only in a galera::rolling_group: an operator's restart is due or cancelled"}
              rebuild: {type: string, nullable: true, description: 'its last rebuild: pending, blocked or done'}
              planned:
                type: string
                nullable: true
                description: 'its planned work, also while it waits for its turn: maintenance, stop, restart or reboot'
              jobs:
                type: object
                nullable: true
                description: by task, the status of its last backup, comparison, preview and restore for an operator
                additionalProperties: true
        backups: {type: array, items: {$ref: '#/components/schemas/BackupStatus'}, description: sorted by name}
        replicas:
          type: array
          items:
            type: object
            required: [name, state, ready]
            properties:
              name: {type: string}
              state: {type: string, description: "`silent` after a minute without a report"}
              lag_seconds: {type: integer, nullable: true}
              ready: {type: boolean, description: whether it could take over}
              problem: {type: string, nullable: true}
        standbys: {type: array, items: {type: string}, description: the standby orchestrators; only with PostgreSQL}
        decisions: {type: array, items: {type: object}, description: the decisions of operators}
    BackupStatus:
      type: object
      description: one `galera::backup`, as the watchers of the members report it
      required: [name, running]
      properties:
        name: {type: string}
        count: {type: integer, nullable: true, description: complete backups; null until a member has read the repository}
        oldest: {$ref: '#/components/schemas/StoredBackup'}
        newest: {$ref: '#/components/schemas/StoredBackup'}
        verified: {$ref: '#/components/schemas/StoredBackup'}
        due_ms: {type: integer, nullable: true, description: when a newer backup is overdue}
        verification_due_ms: {type: integer, nullable: true, description: the same for a verified one; null without verification}
        archive:
          type: object
          nullable: true
          description: null if binary logs are not archived
          properties:
            until_ms: {type: integer, description: earlier transactions are in the repository; 0 before the first upload}
            has_gap: {type: boolean, description: whether transactions after the newest backup are missing}
            gap_after_seqno: {type: integer, nullable: true}
            gap_cause: {type: string, nullable: true}
            lost_files: {type: integer, description: files that an index of the archive names and the repository lacks}
            lost_path: {type: string, nullable: true, description: one of them}
        restorable:
          type: object
          nullable: true
          description: the newest span that is archived without a gap; `rehearsal` says what was restored
          properties:
            from_ms: {type: integer}
            until_ms: {type: integer}
            until_seqno: {type: integer, nullable: true}
        rehearsal:
          type: object
          nullable: true
          description: rehearsed restores; null if binary logs are not archived
          properties:
            every_seconds: {type: integer, nullable: true, description: null without a schedule}
            due_ms: {type: integer, nullable: true, description: when the next one is overdue}
            last: {$ref: '#/components/schemas/RehearsalResult'}
            passed: {$ref: '#/components/schemas/RehearsalResult'}
            running: {type: array, items: {$ref: '#/components/schemas/BackupWork'}}
            errors:
              type: array
              description: members that could not rehearse since the last result; each is also a notice
              items: {$ref: '#/components/schemas/BackupError'}
        unreplicated:
          type: object
          nullable: true
          description: tables that Galera does not replicate; the newest backup has only the rows of `member`
          properties:
            count: {type: integer}
            tables: {type: array, items: {type: string}, description: the first few}
            member: {type: string, nullable: true}
        running: {type: array, items: {$ref: '#/components/schemas/BackupWork'}}
        errors:
          type: array
          description: failures that no later success has made up for; each is also a notice
          items: {$ref: '#/components/schemas/BackupError'}
        notes: {type: array, items: {type: string}, description: weaknesses of the setup; each is also a notice}
        remarks: {type: array, items: {type: object}, description: 'the same, each with code, text and next'}
    BackupWork:
      type: object
      properties:
        member: {type: string}
        since_ms: {type: integer, nullable: true}
        progress: {type: string, nullable: true}
    BackupError:
      type: object
      properties:
        code: {type: string}
        member: {type: string}
        time_ms: {type: integer, nullable: true}
        text: {type: string, description: "the text without the member's name"}
        next: {type: string}
    RehearsalResult:
      type: object
      nullable: true
      description: '`last` is the newest result, and `passed` the newest without a problem'
      properties:
        time_ms: {type: integer}
        member: {type: string, nullable: true}
        from_backup: {type: string, nullable: true, description: the backup that was restored}
        to_backup: {type: string, nullable: true, description: the backup that the result was compared with}
        from_ms: {type: integer, nullable: true}
        until_ms: {type: integer, nullable: true}
        until_seqno: {type: integer, nullable: true}
        transactions: {type: integer, nullable: true}
        tables: {type: integer, nullable: true}
        seconds: {type: integer, nullable: true, description: how long restore and replay took}
        problem: {type: string, nullable: true, description: names the table or statement; at most 500 characters}
    StoredBackup:
      type: object
      nullable: true
      properties:
        id: {type: string, nullable: true}
        time_ms: {type: integer}
        seqno: {type: integer, nullable: true}
        bytes: {type: integer, nullable: true, description: its size in the repository}
        member: {type: string, nullable: true, description: the member that made it}
    Timeline:
      type: object
      additionalProperties: false
      required: [cluster, events]
      properties:
        cluster: {type: string}
        events:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [id, at_ms, member, text]
            properties:
              id: {type: integer}
              at_ms: {type: integer}
              member: {type: string, nullable: true, description: certname; null for the cluster as a whole}
              text: {type: string, description: 'for a member, the text without its name, such as "is silent"; at most 500 bytes, plus the number of omitted changes'}
              changes: {type: integer, description: how many the entry stands for}
              topic: {type: string, description: 'command, state, health, run or replica; missing for other entries, and for those from before 0.5.0'}
              pinned: {type: boolean, description: the entry is kept until its replica leaves}
              value: {type: string, description: 'the state, the health, or the value of an input'}
              by: {type: string, description: the certname that sent a command}
              input: {type: string}
              answers: {type: array, items: {type: string}}
              person: {type: string}
              reason: {type: string}
              summary: {type: string, description: what a job does}
    Error:
      type: object
      required: [error]
      properties:
        error:
          type: object
          required: [code, message]
          properties:
            code:
              type: string
              enum: [malformed, unsupported_protocol, too_large, header_too_large, timeout, forbidden, wrong_certname,
                     not_admitted, admission_refused, released, not_found, method_not_allowed, unknown_cluster,
                     unknown_input, stale_incarnation, sequence_gap, moved, conflict, not_retryable, not_taken, refused,
                     overloaded,
                     store_full, stopping, standby, unsupported_media_type, internal]
            message: {type: string}
            help: {type: string}
            clusters: {type: array, items: {type: string}, description: the declared clusters; only with unknown_cluster}
    Waiting:
      type: object
      additionalProperties: false
      required: [process, action, text, since_ms]
      properties:
        process: {type: string}
        action: {type: string}
        text: {type: string}
        since_ms: {type: integer, description: milliseconds since 1970}
    Outline:
      type: object
      required: [title, resource, plan, bundle, revision, waiting, ended]
      properties:
        title: {type: string}
        resource: {type: string}
        plan: {type: string}
        bundle: {type: string, description: digest of the plan's text}
        revision: {type: integer, description: changes with every change of the cluster}
        waiting: {type: array, items: {$ref: '#/components/schemas/Waiting'}}
        ended:
          nullable: true
          type: object
          required: [failed, message]
          properties:
            failed: {type: boolean}
            message: {type: string}
    Clusters:
      type: object
      additionalProperties: false
      required: [epoch, clusters]
      properties:
        epoch: {type: integer}
        refused: {type: array, items: {type: string}, description: why declarations are not in effect; absent if all are}
        clusters:
          type: array
          items:
            allOf:
              - {$ref: '#/components/schemas/Outline'}
              - type: object
                required: [members]
                properties:
                  members: {type: integer, description: the number of members}
    Cluster:
      allOf:
        - {$ref: '#/components/schemas/Outline'}
        - type: object
          required: [epoch, state, members, dead_letters, inputs]
          properties:
            epoch: {type: integer}
            state: {type: object, description: "variables, queues and states of the plan's processes; internal for the module's plans"}
            members: {type: array, items: {$ref: '#/components/schemas/Member'}}
            dead_letters: {type: array, items: {$ref: '#/components/schemas/DeadLetter'}}
            inputs:
              type: array
              description: the operator inputs of the plan
              items:
                type: object
                additionalProperties: false
                required: [name, type, about]
                properties:
                  name: {type: string}
                  type: {type: string, description: as Puppet writes it}
                  about: {type: string, description: the comment above it in the plan's text; may be empty}
    Member:
      type: object
      additionalProperties: false
      required: [certname, resource, incarnation, received, sent, undelivered, dropped, former_incarnations]
      properties:
        certname: {type: string}
        resource: {type: string}
        incarnation: {type: string}
        received: {type: integer, description: the last sequence number of its messages}
        sent: {type: integer, description: the last sequence number of messages to it}
        undelivered: {type: integer}
        dropped: {type: integer, description: undelivered messages to former incarnations}
        former_incarnations: {type: integer, description: the number of earlier incarnations}
        plan: {type: string, description: the plan named in its last exchange since the daemon was started}
        bundle: {type: string}
        last_exchange_ms: {type: integer, description: milliseconds since 1970}
        published: {type: object, description: values by name; only from members; internal for the module's plans}
    Members:
      type: object
      additionalProperties: false
      required: [cluster, revision, members]
      properties:
        cluster: {type: string}
        revision: {type: integer}
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
    Messages:
      type: object
      additionalProperties: false
      required: [cluster, revision, messages]
      properties:
        cluster: {type: string}
        revision: {type: integer}
        messages:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [sequence, kind, name, from, to, state]
            properties:
              sequence: {type: integer, minimum: 1}
              kind: {type: string, enum: [send, state, join, leave, accepted, publish, dead_letter]}
              name: {type: string, description: 'queue, state or value; may be empty'}
              from: {$ref: '#/components/schemas/Identity'}
              to: {$ref: '#/components/schemas/Identity'}
              state: {type: string, enum: [to_be_delivered]}
    DeadLetter:
      type: object
      additionalProperties: false
      required: [id, at_ms, process, action, message, place, stack, tokens, state]
      properties:
        id: {type: integer, minimum: 1}
        at_ms: {type: integer, description: milliseconds since 1970}
        process: {type: string, description: the process of the tokens or the message}
        action: {type: string, description: the failed action; may be empty}
        message: {type: string, description: the error}
        place: {type: string, description: in the plan's text; may be empty}
        stack: {type: string}
        tokens: {type: string, description: 'queues and values, as Puppet writes them'}
        state: {type: string, enum: [retryable, not_retryable, retried]}
        reason: {type: string, description: why it is not retryable}
    Picture:
      type: object
      additionalProperties: false
      required: [states, variables, queues, waiting, ended]
      description: 'the process, without its child processes; secrets are redacted'
      properties:
        states: {type: array, items: {type: string}, description: "the current ones, from the plan's own states and the input states"}
        variables: {type: object, description: only the variables that changed}
        queues: {type: object, description: 'only the queues that changed, with their tokens'}
        waiting: {type: array, items: {$ref: '#/components/schemas/Waiting'}}
        ended: {nullable: true, type: object}
    Taken:
      type: object
      additionalProperties: false
      required: [cluster, input, by, taken, dry_run, answers, actions, messages, dead_letters, before, after]
      properties:
        cluster: {type: string}
        input: {type: string}
        by: {type: string, description: 'the operator, as the plan knows it'}
        taken: {type: boolean, enum: [true]}
        dry_run: {type: boolean}
        answers: {type: array, items: {type: string}, description: the values that the action sent to drain}
        actions:
          type: array
          description: all firings in order
          items:
            type: object
            additionalProperties: false
            required: [process, action]
            properties:
              process: {type: string}
              action: {type: string}
        messages:
          type: array
          description: to members, without their values
          items:
            type: object
            additionalProperties: false
            required: [kind, name, to]
            properties:
              kind: {type: string}
              name: {type: string}
              to: {$ref: '#/components/schemas/Identity'}
        dead_letters:
          type: array
          description: failures of later firings
          items:
            type: object
            additionalProperties: false
            required: [process, action, message]
            properties:
              process: {type: string}
              action: {type: string}
              message: {type: string}
        before: {$ref: '#/components/schemas/Picture'}
        after: {$ref: '#/components/schemas/Picture'}
    DeadLetters:
      type: object
      additionalProperties: false
      required: [cluster, revision, dead_letters]
      properties:
        cluster: {type: string}
        revision: {type: integer}
        dead_letters: {type: array, items: {$ref: '#/components/schemas/DeadLetter'}}
    Net:
      type: object
      additionalProperties: false
      required: [cluster, revision, plan, places, regions, actions]
      properties:
        cluster: {type: string}
        revision: {type: integer}
        plan: {type: string, description: the plan that the process currently runs}
        places:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, sort, type, attributes, tokens]
            properties:
              name: {type: string, example: requests}
              sort: {type: string, enum: [internal, input, output, builtin, parameter, reference]}
              type: {type: string, description: 'of a queue of the plan, as written; else empty'}
              attributes: {type: array, items: {type: string}, example: [capacity 3]}
              tokens: {type: integer, minimum: 0}
        regions:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, states, current]
            properties:
              name: {type: string, enum: [state, output state, input state]}
              states: {type: array, items: {type: string}}
              current: {type: string}
        actions:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, plan, guards, effects, arcs, waits_since_ms]
            properties:
              name: {type: string}
              plan: {type: string, description: where it is declared}
              guards: {type: array, items: {type: string}, example: ['where $size > 0']}
              effects: {type: array, items: {type: string}, description: effects other than sends, example: [sets $size]}
              arcs:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [kind, place, is_state, label]
                  properties:
                    kind: {type: string, enum: [takes, reads, awaits_none, sends, may_send]}
                    place: {type: string, description: 'the name of a place or a state; empty for a state that is computed'}
                    is_state: {type: boolean}
                    label: {type: string, example: $size from $who}
              waits_since_ms: {type: integer, nullable: true, description: 'milliseconds since 1970; null if it does not wait for a condition'}
    Service:
      type: object
      additionalProperties: false
      required: [service_version, service_status_version, detail_level, state, status, active_alerts]
      properties:
        service_name: {type: string}
        service_version: {type: string}
        service_status_version: {type: integer}
        detail_level: {type: string, enum: [critical, info, debug]}
        state: {type: string, enum: [running, error, starting, stopping, standby, unknown]}
        status: {type: object}
        active_alerts:
          type: array
          description: a store that is full or cannot be used, a taken status port, and certificates that expire soon or cannot be used
          items:
            type: object
            required: [severity, message]
            properties:
              severity: {type: string}
              message: {type: string}
