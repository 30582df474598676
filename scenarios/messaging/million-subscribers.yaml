# yaml-language-server: $schema=../foretell.schema.json
#
# One post is split into 2,000 messages of 500 subscribers each. 40 threads pass them to a push provider, which takes
# 400 ms for each: the last of the million is notified after about 2,000 × 0.4 s / 40 = 20 s. The splitter crashes
# halfway and starts again from the first subscriber. Without deduplication, half of them are notified twice.
#
#     foretell run scenarios/messaging/million-subscribers.yaml
#     foretell run scenarios/messaging/million-subscribers.yaml --set nodes.batches.params.deduplicate=0s
name: A notification to a million subscribers
question: When does the last of a million subscribers get a notification, and does any subscriber get it twice?
duration: 40s
nodes:
  posts: { model: messaging/queue, params: { consumers: splitter } }
  splitter:
    model: service
    params: { operations: [ repeat 2000: [ wait 2ms, publish batches ] ] } # 2 ms to read 500 subscribers
  batches: { model: messaging/queue, params: { consumers: senders, prefetch: 10, deduplicate: 2min } }
  senders: { model: service, count: 4, params: { threads: 10, operations: [ wait uniform(200ms, 600ms) ] } }
network: { latency: 1ms }
clients:
  author: { target: posts, arrivals: constant(1/s), maxOperations: 1, operations: { publish: 100% } }
faults:
  - { at: 6s, for: 1s, crash: splitter }
expect:
  - at-least-once(senders) from posts
  - no-duplicates(senders)
  - lag(senders) < 25s from posts
report: [ dashboard ]
