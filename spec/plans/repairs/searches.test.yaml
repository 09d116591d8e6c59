# Every order of failures, returns, exclusions, votes and moves of the writer around the repair of one migration.
plan: galera::cluster::repair_world
files: [world.plan, ../../../plans/cluster.plan]

worlds:
  the values differ:
    set: { fault: values }
    always: &rules
      - loses_no_data()
      - keeps_a_writer()
      - readers_agree()
      - is_healthy_only_if_equal()
      - asks_with_reason()
      - comes_to_rest()
    ends: 'true'
  the values differ in a table without a key: { set: { fault: keyless }, always: *rules, ends: 'true' }
  the table vanishes on the writer: { set: { fault: dropped on the writer }, always: *rules, ends: 'true' }
  a member fails to add a column: { set: { fault: add failed }, always: *rules, ends: 'true' }
  a member fails to add a computed column: { set: { fault: 'values, and add failed' }, always: *rules, ends: 'true' }
  a member fails to drop a column: { set: { fault: drop failed }, always: *rules, ends: 'true' }
  two members fail at different statements: { set: { fault: two failed }, always: *rules, ends: 'true' }
  the writer alone refuses a column: { set: { fault: refused on the writer }, always: *rules, ends: 'true' }
  a member has an older row of its own: { set: { fault: older row }, always: *rules, ends: 'true' }
  a member has rows that do not replicate: { set: { fault: local rows }, always: *rules, ends: 'true' }
  the writer has an index of its own: { set: { fault: older index }, always: *rules, ends: 'true' }
