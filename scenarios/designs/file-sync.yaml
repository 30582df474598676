# yaml-language-server: $schema=../foretell.schema.json
#
# A device uploads the changed blocks, which takes 2 s on average, and then commits the new revision of the file. Each of 200
# shared files is saved every 40 s, so about 2 s ÷ 40 s = 5 % of the saves find that another device has committed meanwhile.
# A compare-and-set (cas) on the revision refuses these saves, and the device keeps a conflicted copy. If the last write wins,
# every save is acknowledged, and these 5 % overwrite an edit that their author never saw. Devices learn of each commit at once.
#
#     foretell sweep scenarios/designs/file-sync.yaml
name: File sync
question: Is an edit lost if two devices save the same file at the same time?
nodes:
  sync:
    model: service
    count: 2
    params:
      operations:
        read: [ call metadata ]
        cas: [ call blocks.put, call metadata.cas ] # blocks first, so that no revision refers to a missing block
    calls: { blocks: { timeout: 30s } }
  blocks: { model: service, params: { kind: store, operations: [ "wait uniform(0.5s, 3.5s)" ] } } # named by their hash
  metadata: { model: database, params: { cores: 2, service: 2ms } }
clients:
  devices:
    target: sync
    count: 50
    balance: random
    arrivals: poisson(25/s)
    operations: { read: 80%, cas: 20% }
    keys: uniform(200)
    timeout: 30s
expect:
  - no-lost-updates(devices)
  - p99(devices.cas) < 5s
sweep:
  commit:
    if the revision is unchanged: {}
    last write wins: { nodes.sync.params.operations.cas: [ call blocks.put, call metadata.write ] }
