# yaml-language-server: $schema=../foretell.schema.json
#
# A read model holds the state of 200 accounts in memory, and builds it from the events in a log. After a crash, it
# serves no reads until it has caught up. Without snapshots, it replays every event since the beginning, so the outage
# grows with the age of the log. With snapshots, it loads one row per account and replays only the later events.
#
#     foretell sweep scenarios/streaming/rebuild.yaml
name: Rebuilding a read model
question: How long does a read model need to rebuild its state from the log, with and without snapshots?
duration: 30s
runs: 5
nodes:
  events: { model: streaming/log, params: { partitions: 2, linger: 50ms } }
  view: { model: streaming/projection, params: { upstream: events, apply: 2ms, snapshotEvery: 500 } }
clients:
  writers: { target: events, arrivals: poisson(100/s), operations: { write: 100% }, keys: uniform(200) }
  readers: { target: view, arrivals: poisson(10/s), operations: { read: 100% }, keys: uniform(200) }
faults:
  - { at: 19s, for: 1s, crash: view }
expect:
  - max(view.rebuild-time) < 6s
sweep:
  nodes.view.params.snapshotEvery: [ 500, 1200, none ]
