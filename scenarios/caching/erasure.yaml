# yaml-language-server: $schema=../foretell.schema.json
#
# A delete must reach the database, a cache, and a search index behind a queue. Without tombstones, a record can come
# back in two ways. A read that missed before the delete fills the cache after it. Or the queue delivers the event of an
# earlier write again, after that of the delete. Both need unlucky timing, which a hunt finds.
#
# With tombstones, the cache remembers the delete and refuses older fills (holdOff). The events come from the database's outbox
# and have versions, so the index keeps the version of the delete and ignores older events.
#
#     foretell hunt scenarios/caching/erasure.yaml
#     foretell hunt scenarios/caching/erasure.yaml --set "tombstones=only in the index"
#     foretell hunt scenarios/caching/erasure.yaml --set "tombstones=only in the cache"
name: Erasure of a deleted record
question: Is a deleted record gone from every copy within the deadline, and does it stay gone?
duration: 1s
operations: { delete: write } # The database overwrites the record with a tombstone.
nodes:
  api:
    model: service
    params:
      operations:
        read: [ call cache, if missing: [ call db, compute 3ms, call cache.fill ] ]
        write: [ call db, call cache.invalidate ]
  cache: { model: caching/cache, params: { start: cold, holdOff: 100ms } }
  db: { model: database, params: { outbox: poll, pollEvery: 200ms, upstream: changes } }
  changes: { model: messaging/queue, params: { consumers: index, prefetch: 10, backoff: 500ms } }
  index: { model: messaging/read-model, params: { upstream: db } }
network: { latency: 1ms }
clients: # The authors stop first, because later writes would overwrite a record that has come back.
  authors: { target: api, until: 300ms, arrivals: poisson(100/s), operations: { write: 100% }, keys: uniform(10) }
  users: { target: api, from: 300ms, until: 600ms, arrivals: poisson(100/s), operations: { read: 60%, delete: 40% }, keys: uniform(10) }
expect:
  - erasure(users) < 5s
hunt: # Crashes are left out, because they empty the cache and so hide the problem.
  { workload: as-is, network: as-is, targets: [ cache, index ], kinds: [ delay, degrade, hold-next, fail ] }
sweep:
  tombstones:
    in both: {}
    only in the index: { nodes.cache.params.holdOff: none }
    only in the cache:
      nodes.db.params: {}
      nodes.api.params.operations.write: [ call db, call cache.invalidate, publish changes ]
