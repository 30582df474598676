about: "The client protocol: each operation takes effect once, and an unknown outcome is never reported as a definite one."
mutants:
  - name: a retried request is applied twice
    source: Raft §8
    seen: 'CurvineIO/curvine issue 676'
    file: models/kit/key-value.ts
    find: if (known !== undefined) return
    replace: if (known === 'superseded') return
    foundBy: [state-machine-safety, linearizable(app)]
  - name: a retry uses a new sequence number
    source: Raft §8
    seen: 'jetcd 0.8.2 (Jepsen), etcd-io/etcd issue 18424'
    file: src/sim/calls/request.ts
    find: '= keyless ? stepOf'
    replace: '= policy !== undefined ? stepOf'
    foundBy: [linearizable(app)]
  - name: an operation gets the response of an earlier one in its session
    source: Raft §8
    file: models/kit/key-value.ts
    find: |-
      if (session === undefined || session.operation.sequence < operation.sequence) return undefined;
        if (session.operation.sequence > operation.sequence) return 'superseded';
        return isSameOperation(session.operation, operation) ? session.outcome : 'reused';
    replace: return session?.outcome;
    foundBy: [state-machine-safety, linearizable(app)]
  - name: all clients share one session
    source: Ongaro, dissertation, §6.3
    file: models/kit/key-value.ts
    find: sessions.get(operation.client)
    replace: '[...sessions.values()].at(-1)'
    foundBy: [state-machine-safety, linearizable(app)]
  - name: the leader's session table is not replicated
    source: Raft §8
    seen: 'CurvineIO/curvine issue 676'
    file: models/kit/raft/apply.ts
    find: if (state.pending.length > 0) respondToPending
    replace: |-
      if (state.role !== 'leader') state.machine.sessions.delete(entry.command.client);
          if (state.pending.length > 0) respondToPending
    foundBy: [snapshot-complete, state-machine-safety, linearizable(app)]
  - name: a client accepts the response to an earlier operation
    source: 'Raft §8: a response belongs to one request'
    seen: 'redis/redis-py issue 2624, behind an outage of ChatGPT in March 2023; apache/cassandra-python-driver pull request 1114'
    file: src/sim/calls/calls.ts
    find: const attempt = this.waiting.find(id);
    replace: const attempt = this.waiting.all().findLast((each) => each.operation.edge.caller === caller);
    foundBy: [linearizable(app)]
  - name: a timeout counts as a failure
    source: 'Herlihy and Wing 1990: an operation without a response may have taken effect'
    seen: 'scylladb/scylladb issue 7258'
    file: src/sim/calls/calls.ts
    find: noReply('unknown', TIMEOUT, 'timeout')
    replace: noReply('fail', TIMEOUT, 'timeout')
    foundBy: [linearizable(app)]
  - name: a redirect counts as a success
    source: Raft §8
    file: src/sim/calls/calls.ts
    find: if (status === 'redirect') this.redirected(attempt, reply);
    replace: "if (status === 'redirect') this.succeeded(attempt, { ...reply, status: 'ok' });"
    foundBy: [linearizable(app)]
  - name: an unknown outcome counts as a success
    source: Raft §8
    file: src/sim/calls/calls.ts
    find: "else if (status === 'fail' || status === 'unknown')"
    replace: |-
      else if (status === 'unknown') this.succeeded(attempt, { ...reply, status: 'ok' });
          else if (status === 'fail')
    foundBy: [linearizable(app)]
  - name: an unknown outcome counts as a failure
    source: Raft §8
    seen: 'hashicorp/raft pull request 561 (how it is meant)'
    file: src/sim/calls/calls.ts
    find: this.failed(attempt, reply as Response,
    replace: "this.failed(attempt, { ...reply, status: 'fail' } as Response,"
    foundBy: [linearizable(app)]
    scenario: test/scenarios/services/raft-hunt.yaml
  - name: a deposed leader reports its logged entries as failed
    source: Raft §8
    seen: 'allengeorge/libraft issue 5, on purpose'
    file: models/kit/raft/role.ts
    scenario: test/scenarios/consensus/raft-hunt-once.yaml
    find: '  for (const read of state.reads) ctx.redirect(read.request, state.leader);'
    replace: |2-
        while (state.pending.length > 0) ctx.fail(state.pending.shift().request, 'deposed');
        for (const read of state.reads) ctx.redirect(read.request, state.leader);
    foundBy: [linearizable(app)]
  - name: an overwritten entry is reported as failed while the client retries elsewhere
    source: Raft §8
    file: models/kit/raft/apply.ts
    scenario: test/scenarios/consensus/raft-hunt-once.yaml
    find: ctx.unknown(request, 'the log entry was overwritten by another leader');
    replace: ctx.fail(request, 'the log entry was overwritten by another leader');
    foundBy: [linearizable(app)]
    seeds: 5000
  - name: a write is acknowledged when it is logged, not when it is applied
    source: Raft §5.3 and §8
    seen: 'MongoDB with write concern 1 (Kingsbury, Jepsen, 2013)'
    file: models/kit/raft/client.ts
    find: 'state.pending.push({ index: entry.index, request });'
    replace: |-
      if (operation.f === 'write') ctx.ok(request, null);
        else state.pending.push({ index: entry.index, request });
    foundBy: [linearizable(app)]
  - name: a client gets the result of another entry at the same index
    source: Raft §8
    seen: Hoverbear/old-raft-rs issue 115 (how to tell)
    file: models/kit/raft/replication.ts
    find: forgetPending(state, entry.index, ctx);
    replace: ''
    foundBy: [linearizable(app)]
  - name: the session table is too small
    source: Ongaro, dissertation, §6.3
    file: models/kit/key-value.ts
    find: '100_000'
    replace: '3'
    foundBy: [snapshot-complete, state-machine-safety, linearizable(app)]
  - name: a refused request counts as a success
    source: Raft §8
    file: src/sim/workload/clients.ts
    find: "status === 'unknown' ? 'info' : status;"
    replace: "status === 'unknown' ? 'info' : status === 'no' ? 'ok' : status;"
    foundBy: [linearizable(app)]
