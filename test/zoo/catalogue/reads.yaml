about: "Reads that bypass the log: the leader confirms its leadership, and reads a sufficiently recent state."
mutants:
  - name: ReadIndex skips the round of heartbeats
    source: Ongaro, dissertation, §6.4
    seen: 'deventlab/d-engine issue 381'
    file: models/kit/raft/reads.ts
    find: 'if (read.round > state.confirmedRound) break;'
    replace: ''
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a read uses a heartbeat round that began before it arrived
    source: Ongaro, dissertation, §6.4
    file: models/kit/raft/reads.ts
    find: 'round: state.round + 1 });'
    replace: 'round: state.round });'
    foundBy: [read-round, linearizable(app)]
  - name: ReadIndex is used before an entry of the current term is committed
    source: Raft §8
    seen: etcd-io/etcd issue 7331
    file: models/kit/raft/reads.ts
    find: Math.max(state.commitIndex, state.noopIndex)
    replace: state.commitIndex
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a read is served before its read index is applied
    source: Ongaro, dissertation, §6.4
    file: models/kit/raft/reads.ts
    find: if (read.index > state.lastApplied) break;
    replace: ''
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a deposed leader serves reads
    source: Raft §8
    seen: 'hashicorp/consul issue 54, etcd (Kingsbury, Jepsen, 2014)'
    file: models/kit/raft/reads.ts
    find: if (ctx.params.reads === 'lease' && knowsCommits(state) && leaseHolds(state, ctx)) {
    replace: |-
      if (ctx.params.reads === 'lease' || ctx.params.reads === 'read-index') {
          readStale(state, request, ctx);
          return;
        }
        if (leaseHolds(state, ctx) && knowsCommits(state)) {
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: any node serves reads
    source: Raft §8
    seen: 'Redis-Raft (Kingsbury, Jepsen, 2020), databendlabs/openraft issue 157'
    file: models/kit/raft/client.ts
    find: "if (readsOf(request, ctx) === 'stale') {"
    replace: "if (readsOf(request, ctx) !== 'log') {"
    foundBy: [linearizable(app)]
  - name: lease reads are served without a valid lease
    source: Ongaro, dissertation, §6.4.1
    file: models/kit/raft/reads.ts
    find: ' && leaseHolds(state, ctx)'
    replace: ''
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a lease does not allow for clock drift
    source: Ongaro, dissertation, §6.4.1
    file: models/kit/raft/rounds.ts
    find: (lease * (1 - driftBound)) / (1 + driftBound)
    replace: lease + 0 * driftBound
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a lease starts at the response instead of the request
    source: Ongaro, dissertation, §6.4.1
    file: models/kit/raft/rounds.ts
    find: 'state.quorumAt = state.roundBegan[newer - 1]!;'
    replace: 'state.quorumAt = state.roundBegan[state.roundBegan.length - 1]!;'
    foundBy: [linearizable(app), check-quorum]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a lease is kept while leadership is handed over
    source: Ongaro, dissertation, §6.4.1
    seen: etcd-io/raft issue 99
    file: models/kit/raft/transfer.ts
    find: state.leaseForfeited = true;
    replace: ''
    foundBy: [undisturbed-leader, linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: a rejection from a past term counts for a heartbeat round
    source: Ongaro, dissertation, §6.4
    seen: 'willemt/raft pull request 97 (in its discussion, for appends)'
    file: models/kit/raft/replication.ts
    find: sendDurably(state, from, reply(state, false, 0, 0, 0, 0), ctx);
    replace: sendDurably(state, from, reply(state, false, 0, 0, 0, 1e9), ctx);
    foundBy: [check-quorum]
    scenario: test/scenarios/consensus/raft-hunt-late.yaml
  - name: non-voters count for heartbeat rounds
    source: Ongaro, dissertation, §6.4
    file: models/kit/raft/state.ts
    find: quorumReached(configOf(state), state, roundOf);
    replace: 'quorumReached({ voters: [state.id, ...state.peers.keys()].slice(-3), outgoing: [] }, state, roundOf);'
    foundBy: [check-quorum]
  - name: lease reads are served before an entry of the current term is committed
    source: Raft §8
    seen: jmsadair/raft pull request 65
    file: models/kit/raft/reads.ts
    find: state.lastApplied >= state.noopIndex;
    replace: state.lastApplied >= 0;
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-reads.yaml
  - name: heartbeat rounds of an earlier term count in the next term
    source: Ongaro, dissertation, §6.4
    file: models/kit/raft/leader.ts
    find: state.confirmedRound = 0;
    replace: ''
    foundBy: [check-quorum, linearizable(app)]
  - name: a follower serves a read before it has applied the read index
    source: dissertation §6.4
    file: models/kit/raft/etcd.ts
    find: etcd.batch.index <= state.lastApplied
    replace: etcd.batch.index < Infinity
    foundBy: [linearizable(app)]
    scenario: test/scenarios/consensus/raft-hunt-etcd.yaml
