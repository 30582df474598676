about: "A replicated, sharded store: an owner confirms its view before it serves reads, every holder has all writes, and views change in sequence."
mutants:
  - name: a write is acknowledged before all replicas of the slot have it
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: the commit invariant'
    file: models/partitioning/sharded-store/replication.ts
    find: "leastOf(peers, durableLength(slot, state), ({ acked }) => acked);"
    replace: "durableLength(slot, state);"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a write is acknowledged before it is durable at the slot's owner
    source: 'Gray and Reuter, "Transaction Processing", 1993: no message before the log is forced'
    file: models/partitioning/sharded-store/replication.ts
    find: "leastOf(peers, durableLength(slot, state),"
    replace: "leastOf(peers, lengthOf(slot),"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a replica confirms log entries before they are durable
    source: 'Gray and Reuter, "Transaction Processing", 1993: no message before the log is forced'
    file: models/partitioning/sharded-store/following.ts
    find: "from, ready, slot.lastRecord, ctx);"
    replace: "from, ready, 0, ctx);"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot is read without confirming the view
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: reads at the primary need its lease'
    file: models/partitioning/sharded-store/reads.ts
    find: "leastOf(peers, round, (peer) => peer.round);"
    replace: "(peers.size === 0 ? 0 : round);"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app)]
  - name: a new owner serves reads before its inherited entries are committed
    source: 'Ongaro and Ousterhout, USENIX ATC 2014, §8: a leader has to know which entries are committed'
    file: models/partitioning/sharded-store/reads.ts
    find: "if (slot.applied < inherited) return;"
    replace: "void inherited;"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app)]
  - name: a restarted owner of a slot continues in its old view
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: a recovered replica starts as a candidate'
    file: models/partitioning/sharded-store/views.ts
    find: "view.number <= slot.view) return;"
    replace: "(view.number < slot.view || (view.number === slot.view && (slot.tenure !== undefined || view.owner !== state.id)))) return;"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot's owner does not wait for a new holder that it has proposed
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: the new configuration has the committed list'
    file: models/partitioning/sharded-store/replication.ts
    find: "const { peers, requests, inherited } = tenure;"
    replace: "const { requests, inherited } = tenure; const peers = new Map([...tenure.peers].filter(([id]) => tenure.view.holders.includes(id)));"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot's owner stops waiting for a failed new holder without a view change
    source: 'Lamport et al., "Vertical Paxos", PODC 2009: a ballot has one set of acceptors'
    file: models/partitioning/sharded-store/views.ts
    find: |2-
        const slot = state.slots.get(number);
        if (slot === undefined ||
    replace: |2-
        const slot = state.slots.get(number);
        for (const id of state.config.gone) if (!view.holders.includes(id) && slot?.tenure?.peers.get(id)?.whole) slot.tenure.peers.delete(id);
        if (slot === undefined ||
    scenario: scenarios/partitioning/sharded-hunt.yaml
    seeds: 4000
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a node becomes a holder of a slot before its copy is complete
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: a candidate catches up before it is added'
    file: models/partitioning/sharded-store/copying.ts
    find: "round: 0, whole: false });"
    replace: "round: 0, whole: true });"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot is copied before its owner knows which entries are committed
    source: 'found here, by the monitor of this store'
    file: models/partitioning/sharded-store/copying.ts
    find: "if (tenure === undefined || applied < tenure.inherited) continue;"
    replace: "if (tenure === undefined || applied < 0) continue;"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: writes that arrive while a slot is being copied are not copied
    source: 'Clark et al., "Live Migration of Virtual Machines", NSDI 2005, §3: pages dirtied meanwhile go again'
    file: models/partitioning/sharded-store/copying.ts
    find: "copy.keys.add(keyInData(key));"
    replace: ""
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot is copied without its sessions, so a retried request is executed twice
    source: 'Lee et al., "RIFL", SOSP 2015: completion records move with the objects'
    file: models/partitioning/sharded-store/copying.ts
    find: "sessions: new Set(sessions.keys()),"
    replace: "sessions: new Set(sessions.size < 0 ? sessions.keys() : []),"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a chunk of a slot's copy is confirmed before it is durable
    source: 'Gray and Reuter, "Transaction Processing", 1993: no message before the log is forced'
    file: models/partitioning/sharded-store/taking.ts
    find: "    state.slots.get(slot)!.lastRecord,\n"
    replace: "    0,\n"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: chunks from an abandoned copy count towards the next copy
    source: 'Adya et al., "Slicer", OSDI 2016: assignments carry generations'
    seen: doyoubi/undermoon issue 162
    file: models/partitioning/sharded-store/taking.ts
    find: " || attempt < arriving.attempt) return false;"
    replace: ") return false;"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    seeds: 10000
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot's holder responds to a replaced owner
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: messages of another configuration are ignored'
    file: models/partitioning/sharded-store/following.ts
    find: "if (view < slot.view) {"
    replace: "if (view < 0) {"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot's new owner drops its inherited entries
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: a new primary commits its prepared list'
    file: models/partitioning/sharded-store/views.ts
    find: "const after = lengthOf(slot);"
    replace: "const after = Math.min(slot.applied, lengthOf(slot));"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a slot's log keeps uncommitted entries in a new view
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: replicas truncate their prepared lists'
    file: models/partitioning/sharded-store/records.ts
    find: |2
          slot.pending.length = Math.min(slot.pending.length, after - slot.applied);
    replace: ""
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a node that is considered failed deletes its slot
    source: 'Redis Cluster specification: a node that is marked FAIL keeps its slots'
    file: models/partitioning/sharded-store/views.ts
    find: "const isHolder = view.holders.includes(state.id);"
    replace: "const isHolder = view.holders.includes(state.id) && !state.config.gone.includes(state.id);"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    seeds: 4000
    foundBy: [linearizable(app), one-owner, one-log, copies-whole, deleted-when-left]
  - name: the views of slots are announced before they are durable
    source: 'Adya et al., "Slicer", OSDI 2016: assignments are written to a durable store before they are announced'
    file: models/partitioning/sharded-store/coordinator.ts
    find: "ctx.persist(lead.durable);"
    replace: "if (complete) ctx.persist(lead.durable);"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole, one-view-per-number]
  - name: a slot's view is decided by an outdated proposal
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: a reconfiguration request has the current version'
    file: models/partitioning/sharded-store/coordinator.ts
    find: "view.number === views[slot]!.number + 1);"
    replace: "view.number <= views[slot]!.number + 1);"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole, one-view-per-number, deleted-when-left]
  - name: a view keeps its number when its failed owner is replaced
    source: 'Lamport et al., "Vertical Paxos", PODC 2009: each configuration has a ballot of its own'
    file: models/partitioning/sharded-store/coordinator.ts
    find: "return { number: view.number + 1, owner: isOwnerGone"
    replace: "return { number: view.number, owner: isOwnerGone"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole, one-view-per-number]
  - name: a slot is assigned to new replicas before they have a copy
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: a candidate catches up before it is added'
    seen: valkey-io/valkey issue 2724
    file: models/partitioning/sharded-store/views.ts
    find: "const isReached = target.every((id) => have.includes(id));"
    replace: "const isReached = target.length > 0 && have.length > 0;"
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [linearizable(app), one-owner, one-log, copies-whole]
  - name: a membership change completes when its first slot has moved
    source: 'Redis, redis-cli --cluster rebalance: one slot at a time, each to its end'
    file: models/partitioning/sharded-store/coordinator.ts
    find: "const complete = views.every("
    replace: "const complete = views.some("
    scenario: scenarios/partitioning/sharded-hunt.yaml
    foundBy: [complete-means-held]
  - name: a restarted owner of a slot does not request a new view
    source: 'Lin et al., "PacificA", MSR-TR-2008-25: a primary that recovers has to be reconfigured'
    file: models/partitioning/sharded-store/views.ts
    find: "if (tenure === undefined) return { number, owner, holders };"
    replace: "if (tenure === undefined) return view.number > 1 ? undefined : { number, owner, holders };"
    scenario: test/scenarios/partitioning/sharded-hunt-progress.yaml
    foundBy: [progress(app) within 1500ms]
  - name: a new holder gets appends before it has confirmed its copy
    source: 'the rule that a holder confirms its copy before it gets appends'
    file: models/partitioning/sharded-store/sending.ts
    test: test/models/partitioning/sharded-store-rules.slow.test.ts
    find: "if (whole) sendLog("
    replace: "if (whole || true) sendLog("
    foundBy: ["a new holder gets no append before it has confirmed its copy"]
