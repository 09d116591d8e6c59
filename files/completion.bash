# Written by 'puppet galera completion'.

# Prints the clusters, and the members of the cluster $1 or of all, each after its kind.
_puppet_galera_names() {
  local url=()
  [[ $COMP_LINE =~ --orchestrator[\ =]+([^ ]+) ]] && url=(--orchestrator "${BASH_REMATCH[1]}")
  timeout 10 "${COMP_WORDS[0]}" galera members "${url[@]}" 2>/dev/null </dev/null |
    awk -v named="$1" 'NR > 1 { print "cluster", $1; if (named == "" || named == $1) print "member", $2 }'
}

_puppet_galera_words() {
  local flags parameters previous=${COMP_WORDS[COMP_CWORD-1]} place=$((COMP_CWORD - 3))
  if ((place < 0)); then echo 'status members start exclude bootstrap backup backups check_upgrade compare completion copy_store demote doctor emergency_join emergency_start explain_start forget_replica history maintenance pause open_copy promote rebuild replica restart restore restore_copy restore_table resume statements stop switchover'; return; fi
  case ${COMP_WORDS[2]} in
    status) parameters='cluster' flags='--orchestrator --offline --watch --nagios --timeout --max-age --dry-run --help --json --noop --render-as --yes' ;;
    members) parameters='cluster' flags='--orchestrator --dry-run --help --json --noop --render-as --yes' ;;
    start) parameters='cluster' flags='--orchestrator --reason --timeout --dry-run --help --json --noop --render-as --yes' ;;
    exclude) parameters='cluster member' flags='--orchestrator --forget --yes --reason --dry-run --help --json --noop --render-as' ;;
    bootstrap) parameters='cluster member' flags='--orchestrator --yes --reason --accept-data-loss --dry-run --help --json --noop --render-as' ;;
    backup) parameters='cluster' flags='--title --timeout --orchestrator --dry-run --help --json --noop --render-as --yes' ;;
    backups) parameters='name' flags='--verify --rehearse --title --from --adopt --yes --dry-run --help --json --noop --render-as' ;;
    check_upgrade) parameters='release' flags='--service --dry-run --help --json --noop --render-as --yes' ;;
    compare) parameters='cluster' flags='--timeout --orchestrator --dry-run --help --json --noop --render-as --yes' ;;
    completion) parameters='' flags='--dry-run --help --json --noop --render-as --yes' ;;
    copy_store) parameters='' flags='--directory --keep --orchestrator --dry-run --help --json --noop --render-as --yes' ;;
    demote) parameters='cluster' flags='--yes --title --force --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
    doctor) parameters='cluster' flags='--bundle --ignore --timeout --orchestrator --dry-run --help --json --noop --render-as --yes' ;;
    emergency_join) parameters='line' flags='--accept --timeout --dry-run --help --json --noop --render-as --yes' ;;
    emergency_start) parameters='line' flags='--prepare --yes --accept --timeout --dry-run --help --json --noop --render-as' ;;
    explain_start) parameters='' flags='--service --dry-run --help --json --noop --render-as --yes' ;;
    forget_replica) parameters='cluster replica' flags='--yes --orchestrator --dry-run --help --json --noop --render-as' ;;
    history) parameters='cluster' flags='--since --commands --limit --orchestrator --dry-run --help --json --noop --render-as --yes' ;;
    maintenance) parameters='cluster member on|off' flags='--reason --for --until --allow-read-only --force --yes --timeout --orchestrator --dry-run --help --json --noop --render-as' ;;
    pause) parameters='cluster' flags='--reason --for --until --yes --timeout --orchestrator --dry-run --help --json --noop --render-as' ;;
    open_copy) parameters='directory' flags='--close --service --dry-run --help --json --noop --render-as --yes' ;;
    promote) parameters='' flags='--force --undo --yes --title --dry-run --help --json --noop --render-as' ;;
    rebuild) parameters='cluster member' flags='--from --discard --cancel --force --yes --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
    replica) parameters='status|pause|advance|resume|seed|check|accept|drill|end-drill' flags='--until --until-seqno --yes --dry-run --help --json --noop --render-as' ;;
    restart) parameters='cluster member' flags='--reboot --cancel --allow-read-only --force --yes --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
    restore) parameters='cluster' flags='--backup --until --until-seqno --latest --skip --title --from --cancel --yes --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
    restore_copy) parameters='name' flags='--backup --until --until-seqno --latest --skip --directory --title --from --remove --dry-run --help --json --noop --render-as --yes' ;;
    restore_table) parameters='schema table' flags='--as --service --yes --dry-run --help --json --noop --render-as' ;;
    resume) parameters='cluster' flags='--yes --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
    statements) parameters='name' flags='--around --within --match --transactions --limit --title --from --dry-run --help --json --noop --render-as --yes' ;;
    stop) parameters='cluster' flags='--yes --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
    switchover) parameters='cluster member' flags='--yes --max-wait --cut --timeout --reason --orchestrator --dry-run --help --json --noop --render-as' ;;
  esac
  if [[ ${COMP_WORDS[COMP_CWORD]} == -* ]]; then echo "$flags"; return; fi
  if [[ $previous == --render-as ]]; then echo console json yaml; return; fi
  [[ $parameters == cluster* && " ${COMP_WORDS[*]:3:place}" != *' -'* && ! $previous =~ ^(on|off)$ ]] || return
  case $place:$parameters in
    0:*member*) _puppet_galera_names | cut -d' ' -f2 ;;
    0:*) _puppet_galera_names | sed -n 's/^cluster //p' ;;
    1:*member*) _puppet_galera_names "$previous" | sed -n 's/^member //p' | grep . && return ;;&
    [12]:*'on|off') echo on off ;;
  esac
}

_puppet_galera() {
  local word
  COMPREPLY=()
  if ((COMP_CWORD > 1)) && [[ ${COMP_WORDS[1]} == galera ]]; then
    # Not compgen -W, which would expand the names.
    while read -r word; do
      [[ $word == "$2"* && $word =~ ^[[:alnum:]_.-]+$ ]] && COMPREPLY+=("$word")
    done < <(_puppet_galera_words | tr ' ' '\n' | sort -u)
  else
    [[ ${_puppet_galera_other-} ]] && "$_puppet_galera_other" "$@"
    ((COMP_CWORD == 1)) && [[ galera == "$2"* ]] && COMPREPLY+=(galera)
  fi
  return 0
}

# Puppet's other subcommands keep the completion that they have.
complete -p puppet &>/dev/null || { declare -F _completion_loader >/dev/null && _completion_loader puppet; }
if [[ $(complete -p puppet 2>/dev/null) =~ -F\ ([^ ]+) && ${BASH_REMATCH[1]} != _puppet_galera ]]; then
  _puppet_galera_other=${BASH_REMATCH[1]}
fi
complete -o default -F _puppet_galera puppet
