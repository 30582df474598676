about: "Progress: operations succeed again soon after a majority is up and connected."
mutants:
  - name: a sticky client never switches to another node
    source: Raft §8
    file: src/sim/calls/balance.ts
    find: positionOf(members, member) + 1) % members.length]
    replace: positionOf(members, member) + 0) % members.length]
    scenario: test/scenarios/consensus/raft-hunt-progress.yaml
    foundBy: [progress(app) within 2s]
  - name: a lost snapshot is not sent again
    source: Raft §7
    file: models/kit/raft/replication.ts
    find: peer.round - peer.snapshotRound < SNAPSHOT_ROUNDS
    replace: SNAPSHOT_ROUNDS > 0
    scenario: test/scenarios/consensus/raft-hunt-progress.yaml
    foundBy: [progress(app) within 2s]
    seeds: 8000
  - name: a follower rejects entries that precede its snapshot
    source: Raft §7
    seen: scylladb/scylladb issue 9552
    file: models/kit/raft/replication.ts
    find: 'prevIndex >= log.snapshotIndex && '
    replace: ''
    scenario: test/scenarios/consensus/raft-hunt-progress.yaml
    foundBy: [back-up, progress(app) within 2s]
  - name: a deposed leader does not start its election timer
    source: Raft §5.2
    file: models/kit/raft/role.ts
    find: |2-
          ctx.cancelTimer('heartbeat');
          resetElectionTimer(state, ctx);
    replace: |2-
          ctx.cancelTimer('heartbeat');
    scenario: test/scenarios/consensus/raft-hunt-progress.yaml
    foundBy: [progress(app) within 2s]
  - name: an election without a winner is not retried
    source: Raft §5.2
    file: models/kit/raft/election.ts
    find: |2-
        redrawElectionTimeout(state, ctx);
        resetElectionTimer(state, ctx);
        if (!mayCampaign
    replace: |2-
        redrawElectionTimeout(state, ctx);
        if (!mayCampaign
    scenario: test/scenarios/consensus/raft-hunt-progress.yaml
    foundBy: [progress(app) within 2s]
  - name: a leadership transfer never times out
    source: Ongaro, dissertation, §3.10
    file: models/kit/raft/leader.ts
    find: expireTransfer(state, ctx);
    replace: ''
    scenario: test/scenarios/consensus/raft-hunt-progress.yaml
    foundBy: [progress(app) within 2s]
  - name: a node does not stand for election while its removal is uncommitted
    source: Ongaro, dissertation, §4.2.2 and figure 4.6
    seen: this model, until this hunt found it (test/scenarios/regressions/raft-leaving-node-stands.yaml)
    file: models/kit/raft/election.ts
    find: if (index <= commitIndex) return false;
    replace: return false;
    scenario: test/scenarios/consensus/raft-hunt-members.yaml
    foundBy: [progress(app) within 1500ms]
