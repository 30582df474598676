about: "Leaderless replication: quorums overlap, versions are merged, and replicas catch up."
mutants:
  - name: a write is acknowledged one replica too early, so that R + W = N
    source: DeCandia et al., SOSP 2007, §4.5
    file: models/replication/leaderless/coordinator.ts
    find: if (stored.length >= ctx.params.w && !operation.hasResponded)
    replace: if (stored.length >= ctx.params.w - 1 && !operation.hasResponded)
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [acknowledged-is-stored, linearizable(app)]
  - name: a read responds before it has repaired stale replicas
    source: Attiya, Bar-Noy and Dolev, JACM 1995
    file: models/replication/leaderless/repair.ts
    find: holders.length >= ctx.params.w
    replace: holders.length >= 1
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [linearizable(app)]
  - name: a write does not read the current version first
    source: DeCandia et al., SOSP 2007, §4.3
    file: models/replication/leaderless/coordinator.ts
    find: if (readsFirst) queryReplicas(state, operation, 'context', ctx);
    replace: if (readsFirst && ctx.params.r === 0) queryReplicas(state, operation, 'context', ctx);
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [linearizable(app)]
  - name: a replica acknowledges a write that is not durable
    source: DeCandia et al., SOSP 2007, §4.5
    file: models/replication/leaderless/replica.ts
    find: "keep(state, { slot, owner }, versions, from, { kind: 'stored', id }, ctx, items);"
    replace: "keep(state, { slot, owner }, versions, from, undefined, ctx, items); ctx.send(from, { kind: 'stored', id });"
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [acknowledged-is-stored, linearizable(app)]
  - name: read repair overwrites a newer write
    source: DeCandia et al., SOSP 2007, §5
    file: models/replication/leaderless/store.ts
    find: 'if (!sameVersions(before, after)) show(state, name, { place, versions: after, since }, after, ctx);'
    replace: 'show(state, name, { place, versions: after, since }, [...versions], ctx);'
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [linearizable(app), reconciled, converges(db) within 2.5s]
  - name: version numbers restart after a crash
    source: DeCandia et al., SOSP 2007, §4.4
    file: models/replication/leaderless/store.ts
    find: 'ctx.persist({ reserved: state.reserved });'
    replace: ''
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [only-what-was-written, acknowledged-is-stored, linearizable(app), converges(db) within 2.5s]
  - name: a hinted write is delivered as a new version
    source: DeCandia et al., SOSP 2007, §4.6
    file: models/replication/leaderless/hints.ts
    find: "keep(state, { slot, owner: ctx.self }, versions, from,"
    replace: "keep(state, { slot, owner: ctx.self }, versions.map((each) => ({ ...each, time: ++state.time, node: ctx.self })), from,"
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [only-what-was-written, linearizable(app), converges(db) within 2.5s]
  - name: Merkle trees hash keys without their versions
    source: DeCandia et al., SOSP 2007, §4.7
    file: models/replication/leaderless/merkle.ts
    find: "hashOf(`${slot} ${versions.map(idOf).join(' ')}`)"
    replace: hashOf(slot + idOf.name)
    seeds: 6000
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [converges(db) within 2.5s]
  - name: deletes leave no tombstones, so read repair restores deleted keys
    source: DeCandia et al., SOSP 2007, §4.4
    file: models/replication/leaderless/store.ts
    find: if (tombstoneTtl === Infinity || !versions.some(({ deleted }) => deleted)) return versions;
    replace: 'if (tombstoneTtl === Infinity) return versions.filter(({ deleted }) => !deleted);'
    scenario: test/scenarios/replication/leaderless-deletes.yaml
    foundBy: [deleted-stays-deleted]
  - name: a coordinator counts duplicate responses of one replica
    source: DeCandia et al., SOSP 2007, §4.5
    file: models/replication/leaderless/coordinator.ts
    find: 'operation.stored.push(from);'
    replace: 'operation.stored.push(from, from);'
    scenario: test/scenarios/replication/leaderless-hunt.yaml
    foundBy: [acknowledged-is-stored, linearizable(app)]
  - name: a digest counts without being compared with the data
    source: Apache Cassandra documentation, "Read repair"
    file: models/replication/leaderless/digests.ts
    find: digestOf(versions) === digest
    replace: typeof digestOf(versions) === typeof digest
    scenario: test/scenarios/replication/leaderless-digests-hunt.yaml
    foundBy: [linearizable(app)]
