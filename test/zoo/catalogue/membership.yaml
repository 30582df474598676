about: "Membership changes: a change needs a majority of both configurations, and only one change runs at a time."
mutants:
  - name: members change without a joint configuration
    source: Raft §6 and figure 10
    seen: 'Redis-Raft (Kingsbury, Jepsen, 2020) lost updates as its members changed'
    file: models/kit/raft/membership.ts
    find: 'outgoing: configOf(state).voters'
    replace: 'outgoing: []'
    foundBy: [membership-by-joint]
  - name: during a change, a majority of the new members alone can commit
    source: Raft §6
    file: models/kit/raft/quorum.ts
    find: majorityReached(config.outgoing, source, reached),
    replace: ''
    foundBy: [commit-by-majority, check-quorum]
  - name: during a change, a majority of the new members alone can elect a leader
    source: Raft §6
    file: models/kit/raft/quorum.ts
    find: const outgoing = majorityVote(config.outgoing, votes);
    replace: const outgoing = incoming;
    foundBy: [elected-by-majority, pre-vote]
  - name: a configuration stays in force when its entry is truncated
    source: Raft §6
    seen: camunda/camunda issue 57393, canonical/raft issue 250
    file: models/kit/raft/storage.ts
    find: state.configs.pop();
    replace: break;
    foundBy: [membership-by-joint]
  - name: a leader that is not in the new configuration does not step down
    source: Raft §6
    seen: 'etcd-io/etcd issue 11038, tikv/raft-rs pull request 584'
    file: models/kit/raft/membership.ts
    find: becomeFollower(state, state.term, undefined, ctx); // §6
    replace: //
    foundBy: [membership-by-joint]
  - name: two membership changes run concurrently
    source: Raft §6
    file: models/kit/raft/membership.ts
    find: 'if (state.change !== undefined || config.outgoing.length > 0) {'
    replace: 'if (config.outgoing.length < 0) {'
    foundBy: [membership-by-joint]
  - name: the new configuration is logged before the joint one is committed
    source: Raft §6
    file: models/kit/raft/membership.ts
    find: |-
      if (index > state.commitIndex) return;
        if (config.outgoing
    replace: if (config.outgoing
    foundBy: [membership-by-joint]
  - name: a single-server change starts before an entry of the current term is committed
    source: 'Ongaro, dissertation, §4.1 as it was; "bug in single-server membership changes", raft-dev, 2015'
    file: models/kit/raft/membership.ts
    find: |-
      if (state.commitIndex < state.noopIndex) return; // the leader must first commit an entry of its own term
        for (const voter of change.awaited) if (!hasCaughtUp(state, voter, ctx)) return;
        change.logged = true;
        ctx.sometimes('a membership change is joint');
        // From here on, each decision needs a majority of the old voters and a majority of the new voters (§6).
        appendConfig(state, { voters: change.voters, outgoing: configOf(state).voters }, ctx);
    replace: |-
      for (const voter of change.awaited) if (!hasCaughtUp(state, voter, ctx)) return;
        change.logged = true;
        const { voters } = configOf(state);
        const differing = ctx.members.filter((id) => voters.includes(id) !== change.voters.includes(id));
        appendConfig(state, { voters: change.voters, outgoing: differing.length === 1 ? [] : voters }, ctx);
    foundBy: [membership-by-joint]
  - name: a restart forgets the configuration in the log
    source: Raft §6
    seen: andy-yx-chen/jraft issue 1
    file: models/kit/raft/start.ts
    find: "if (command.kind === 'config') state.configs.push({ index, config: command.config });"
    replace: void index;
    foundBy: [membership-by-joint]
