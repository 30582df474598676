# What each consumer got from RabbitMQ 3.10.8, NATS 2.9.10 (a work-queue stream) and BullMQ 6.7.12, on one node: the same in
# three runs. rig.ts explains the fields. A star marks the flag redelivered.
- name: each message fails once, prefetch 3
  publish: [ { at: 0.3, count: 8 } ]
  consumers: { x: { from: 1, prefetch: 3, takes: 0.1, does: fail-once } }
  got:
    rabbitmq@3.10: { x: 1..3 1*..3* 4..6 4*..6* 7 8 7* 8* }
    rabbitmq-quorum@3.10: { x: 1..8 1*..8* }
    nats-jetstream: { x: 1..3 1*..3* 4..6 4*..6* 7 8 7* 8* }
- name: each message fails once, prefetch 1
  publish: [ { at: 0.3, count: 5 } ]
  consumers: { x: { from: 1, prefetch: 1, takes: 0.05, does: fail-once } }
  got:
    rabbitmq@3.10: { x: 1 1* 2 2* 3 3* 4 4* 5 5* }
    rabbitmq-quorum@3.10: { x: 1..5 1*..5* }
    nats-jetstream: { x: 1 1* 2 2* 3 3* 4 4* 5 5* }
- name: all deliveries fail, prefetch 2
  params: { maxDeliveries: 3 }
  publish: [ { at: 0.3, count: 4 } ]
  consumers: { x: { from: 1, prefetch: 2, takes: 0.1, does: fail } }
  got:
    rabbitmq-quorum@3.10: { x: 1 2 1* 2* 1* 2* 3 4 3* 4* 3* 4* }
    nats-jetstream: { x: 1 2 1* 2* 1* 2* 3 4 3* 4* 3* 4* }
- name: two consumers die, the later one first
  publish: [ { at: 0.3, count: 9 } ]
  consumers: { x: { from: 1, until: 2.5, prefetch: 3, does: hold }, y: { from: 1.5, until: 2, prefetch: 3, does: hold }, z: { from: 3 } }
  got:
    rabbitmq@3.10: { x: 1..3, y: 4..6, z: 1*..6* 7..9 }
    rabbitmq-quorum@3.10: { x: 1..3, y: 4..6, z: 4*..6* 1*..3* 7..9 }
- name: two consumers with alternate messages die
  publish: [ { at: 1.3, count: 8 } ]
  consumers: { x: { from: 0.4, until: 2, prefetch: 3, does: hold }, y: { from: 0.8, until: 2.5, prefetch: 3, does: hold }, z: { from: 3 } }
  got:
    rabbitmq@3.10: { x: 1 3 5, y: 2 4 6, z: 1*..6* 7 8 }
    rabbitmq-quorum@3.10: { x: 1 3 5, y: 2 4 6, z: 1* 3* 5* 2* 4* 6* 7 8 }
- name: two idle consumers share the messages of a dead one
  publish: [ { at: 0.3, count: 6 } ]
  consumers: { x: { from: 0.8, until: 2.5, does: hold }, y: { from: 1.4, does: hold }, z: { from: 1.9, does: hold } }
  got:
    rabbitmq@3.10: { x: 1..6, y: 1* 3* 5*, z: 2* 4* 6* }
    rabbitmq-quorum@3.10: { x: 1..6, y: 1* 3* 5*, z: 2* 4* 6* }
- name: a consumer with 50 messages dies
  publish: [ { at: 0.3, count: 60 } ]
  consumers: { x: { from: 1, until: 2, prefetch: 50, does: hold }, y: { from: 3 } }
  got:
    rabbitmq@3.10: { x: 1..50, y: 1*..50* 51..60 }
    rabbitmq-quorum@3.10: { x: 1..50, y: 1*..50* 51..60 }
- name: unequal prefetch
  publish: [ { at: 2, count: 12 } ]
  consumers: { x: { from: 0.4, prefetch: 1, does: hold }, y: { from: 0.8, prefetch: 3, does: hold }, z: { from: 1.2, prefetch: 5, does: hold } }
  got:
    rabbitmq@3.10: { x: "1", y: 2 4 6, z: 3 5 7..9 }
    rabbitmq-quorum@3.10: { x: "1", y: 2 4 6, z: 3 5 7..9 }
- name: a consumer joins the round
  publish: [ { at: 1.2, count: 3 }, { at: 2.5, count: 6 } ]
  consumers: { x: { from: 0.4 }, y: { from: 0.8 }, z: { from: 1.8 } }
  got:
    rabbitmq@3.10: { x: 1 3 5 8, y: 2 4 7, z: 6 9 }
    rabbitmq-quorum@3.10: { x: 1 3 5 8, y: 2 4 7, z: 6 9 }
- name: messages return to a full queue that drops its head
  params: { queueLimit: 5, deadLetters: dead }
  publish: [ { at: 0.3, count: 3 }, { at: 1.5, count: 7 } ]
  consumers: { x: { from: 1, until: 2, prefetch: 3, does: hold }, y: { from: 3 } }
  got:
    rabbitmq@3.10: { dead: 4 5 1..3, x: 1..3, y: 6..10 }
    rabbitmq-quorum@3.10: { dead: 4 5 3 2 1, x: 1..3, y: 6..10 }
- name: messages return to a full queue that rejects
  params: { queueLimit: 5, overflow: reject-publish }
  publish: [ { at: 0.3, count: 3 }, { at: 1.2, count: 8, every: 0.15 } ]
  consumers: { x: { from: 0.8, until: 2.7, prefetch: 3, does: hold }, y: { from: 3.3 } }
  got:
    rabbitmq@3.10: { unconfirmed: 9..11, x: 1..3, y: 1*..3* 4..8 }
    rabbitmq-quorum@3.10: { unconfirmed: 10 11, x: 1..3, y: 1*..3* 4..9 }
- name: a full queue opens again
  params: { queueLimit: 10, overflow: reject-publish }
  publish: [ { at: 0.3, count: 13, every: 0.15 }, { at: 3, count: 1 }, { at: 4, count: 1 }, { at: 5, count: 1 } ]
  consumers: { x: { from: 2.5, prefetch: 2, does: hold }, y: { from: 3.5, prefetch: 1, does: hold }, z: { from: 4.5, prefetch: 1, does: hold } }
  lasts: 6
  got:
    rabbitmq@3.10: { unconfirmed: 11..13, x: 1 2, y: "3", z: "4" }
    rabbitmq-quorum@3.10: { unconfirmed: 12..14, x: 1 2, y: "3", z: "4" }
- name: refused messages are dead letters
  params: { queueLimit: 3, overflow: reject-publish-dlx, deadLetters: dead }
  publish: [ { at: 0.3, count: 6 } ]
  consumers: { x: { from: 1, prefetch: 1 } }
  got:
    rabbitmq@3.10: { dead: 4..6, unconfirmed: 4..6, x: 1..3 }
- name: length 0
  params: { queueLimit: 0, deadLetters: dead }
  publish: [ { at: 0.3, count: 2 }, { at: 2, count: 3 } ]
  consumers: { x: { from: 1, prefetch: 1, does: hold } }
  got:
    rabbitmq@3.10: { dead: 1 2 4 5, x: "3" }
    rabbitmq-quorum@3.10: { dead: 1 2 4 5, x: "3" }
- name: length 0 rejects
  params: { queueLimit: 0, overflow: reject-publish }
  publish: [ { at: 0.3, count: 2 }, { at: 2, count: 3 } ]
  consumers: { x: { from: 1, prefetch: 1, does: hold } }
  got:
    rabbitmq@3.10: { unconfirmed: 1..5 }
- name: TTL 0
  params: { ttl: 0s, deadLetters: dead }
  publish: [ { at: 0.3, count: 2 }, { at: 2, count: 3 } ]
  consumers: { x: { from: 1, prefetch: 1, does: hold } }
  got:
    rabbitmq@3.10: { dead: 1 2 4 5, x: "3" }
    rabbitmq-quorum@3.10: { dead: 1 2 4 5, x: "3" }
- name: messages expire while a consumer holds them
  params: { ttl: 1.5s, deadLetters: dead }
  publish: [ { at: 0.3, count: 4 } ]
  consumers: { x: { from: 1, until: 2.5, prefetch: 2, does: hold }, y: { from: 3 } }
  got:
    rabbitmq@3.10: { dead: 3 4 1 2, x: 1 2 }
    rabbitmq-quorum@3.10: { dead: 3 4 1 2, x: 1 2 }
- name: a failed message keeps its TTL
  params: { ttl: 1.8s, deadLetters: dead }
  publish: [ { at: 1, count: 1 } ]
  consumers: { x: { from: 0.4, prefetch: 1, takes: 0.7, does: fail } }
  lasts: 5
  got:
    rabbitmq@3.10: { dead: "1", x: 1 1* 1* }
    rabbitmq-quorum@3.10: { dead: "1", x: 1 1* 1* }
- name: priorities
  publish: [ { at: 0.3, count: 3, priority: 3 }, { at: 0.5, count: 2, priority: 1 }, { at: 0.7, count: 2, priority: 2 } ]
  consumers: { x: { from: 1.5, prefetch: 1 } }
  got:
    rabbitmq@3.10: { x: 4..7 1..3 }
    bullmq: { x: 4..7 1..3 }
- name: priorities and drop-head
  params: { queueLimit: 4, deadLetters: dead }
  publish: [ { at: 0.3, count: 3, priority: 3 }, { at: 0.6, count: 3, priority: 1 } ]
  consumers: { x: { from: 1.5, prefetch: 1 } }
  got:
    rabbitmq@3.10: { dead: 4 5, x: 6 1..3 }
- name: an urgent message passes returned ones
  publish: [ { at: 0.3, count: 4, priority: 3 }, { at: 1.5, count: 2, priority: 1 } ]
  consumers: { x: { from: 1, until: 2, prefetch: 2, does: hold }, y: { from: 3, prefetch: 1 } }
  got:
    rabbitmq@3.10: { x: 1 2, y: 5 6 1* 2* 3 4 }
- name: deaths count for all prefetched messages
  params: { maxDeliveries: 2, deadLetters: dead }
  publish: [ { at: 0.3, count: 6 } ]
  consumers: { x: { from: 1, until: 1.5, prefetch: 3, does: hold }, y: { from: 2, until: 2.5, prefetch: 2, does: hold }, z: { from: 3 } }
  got:
    rabbitmq-quorum@3.10: { dead: 1 2, x: 1..3, y: 1* 2*, z: 3* 4..6 }
- name: the single active consumer dies
  params: { dispatch: single-active }
  publish: [ { at: 1.8, count: 6 } ]
  consumers: { x: { from: 0.4, until: 2.5, prefetch: 2, does: hold }, y: { from: 0.8 }, z: { from: 1.2 } }
  got:
    rabbitmq@3.10: { x: 1 2, y: 1* 2* 3..6 }
    rabbitmq-quorum@3.10: { x: 1 2, y: 1* 2* 3..6 }
- name: timeouts at different times
  params: { visibilityTimeout: 1s }
  publish: [ { at: 0.3, count: 6 } ]
  consumers: { x: { from: 0.6, until: 1.9, prefetch: 2, does: hold }, y: { from: 1, until: 1.9, prefetch: 2, does: hold }, z: { from: 3, prefetch: 1 } }
  got:
    nats-jetstream: { x: 1 2, y: 3 4, z: 1*..4* 5 6 }
- name: a later message times out first
  params: { visibilityTimeout: 1s }
  publish: [ { at: 0.3, count: 3 } ]
  consumers: { x: { from: 0.6, prefetch: 1, does: hold }, y: { from: 1.3, prefetch: 1, does: hold }, w: { from: 1.9, prefetch: 1, does: hold }, z: { from: 3.5, prefetch: 1 } }
  lasts: 4.5
  got:
    nats-jetstream: { w: 1*, x: "1", y: "2", z: 2* 1* 3 }
- name: maxUnacked with a delivery limit
  params: { visibilityTimeout: 0.7s, maxUnacked: 2, maxDeliveries: 2 }
  publish: [ { at: 0.3, count: 5 } ]
  consumers: { x: { from: 1, does: hold } }
  lasts: 6
  got:
    nats-jetstream: { x: 1 2 1* 2* 3 4 3* 4* 5 5* }
- name: a full stream drops unacknowledged messages
  params: { visibilityTimeout: 1.5s, queueLimit: 4 }
  publish: [ { at: 0.3, count: 3 }, { at: 1.5, count: 2 } ]
  consumers: { x: { from: 1, prefetch: 2, does: hold }, y: { from: 3, prefetch: 1 } }
  got:
    nats-jetstream: { x: 1 2, y: 2* 3..5 }
- name: a full stream rejects
  params: { queueLimit: 4, overflow: reject-publish }
  publish: [ { at: 0.3, count: 3 }, { at: 1.5, count: 3 } ]
  consumers: { x: { from: 1, prefetch: 2, does: hold }, y: { from: 3, prefetch: 1 } }
  got:
    nats-jetstream: { unconfirmed: 5 6, x: 1 2, y: 3 4 }
- name: a delay after each failure
  params: { backoff: 0.5s }
  publish: [ { at: 0.3, count: 5 } ]
  consumers: { x: { from: 1, prefetch: 1, takes: 0.2, does: fail-once } }
  got:
    nats-jetstream: { x: 1..4 1*..4* 5 5* }
- name: work takes longer than the timeout
  params: { visibilityTimeout: 0.5s }
  publish: [ { at: 0.3, count: 3 } ]
  consumers: { x: { from: 1, prefetch: 1, takes: 0.8 }, y: { from: 1.65, prefetch: 1, takes: 0.1 } }
  got:
    nats-jetstream: { x: 1 3, y: 1* 2 3* }
- name: messages expire while a consumer holds them
  params: { ttl: 1.5s, visibilityTimeout: 1.5s }
  publish: [ { at: 0.3, count: 3 }, { at: 2.5, count: 1 } ]
  consumers: { x: { from: 1, prefetch: 2, does: hold }, y: { from: 3 } }
  got:
    nats-jetstream: { x: 1 2, y: "4" }
- name: each job fails once
  params: { maxDeliveries: 3 }
  publish: [ { at: 0.3, count: 4 } ]
  consumers: { x: { from: 1, prefetch: 1, takes: 0.05, does: fail-once } }
  got:
    bullmq: { x: 1..4 1*..4* }
- name: all attempts fail, with priorities
  params: { maxDeliveries: 2 }
  publish: [ { at: 0.3, count: 2, priority: 2 }, { at: 0.5, count: 2, priority: 1 }, { at: 0.7, count: 2 } ]
  consumers: { x: { from: 1.3, prefetch: 1, takes: 0.05, does: fail } }
  got:
    bullmq: { x: 5 6 5* 6* 3 4 3* 4* 1 2 1* 2* }
- name: a backoff ends behind a backlog
  params: { maxDeliveries: 2, backoff: 0.3s }
  publish: [ { at: 0.3, count: 5 } ]
  consumers: { x: { from: 1, prefetch: 1, takes: 0.2, does: fail-once } }
  got:
    bullmq: { x: 1..5 1*..5* }
- name: a delay ends while no worker runs
  params: { deliveryDelay: { late: 0.5s, other: 0s } }
  publish: [ { at: 0.3, count: 2, f: late }, { at: 0.5, count: 2 }, { at: 1.4, count: 2 } ]
  consumers: { x: { from: 2, prefetch: 1 } }
  got:
    bullmq: { x: 3..6 1 2 }
- name: a delay ends while the worker is busy
  params: { deliveryDelay: { late: 0.3s, other: 0s } }
  publish: [ { at: 1, count: 1 }, { at: 1.2, count: 1, f: late }, { at: 1.8, count: 1 } ]
  consumers: { x: { from: 0.4, prefetch: 1, takes: 1.2 } }
  got:
    bullmq: { x: 1 3 2 }
- name: stalled jobs and a backlog
  params: { visibilityTimeout: 1s, renewEvery: 0.5s, checkEvery: 1s }
  publish: [ { at: 0.3, count: 7 } ]
  consumers: { x: { from: 1, until: 1.3, prefetch: 3, does: hold }, y: { from: 2.5, prefetch: 1, takes: 0.8 } }
  lasts: 9
  got:
    bullmq: { x: 1..3, y: 4 5 3* 2* 1* 6 7 }
- name: more messages than queueLimit return while another consumer idles
  params: { queueLimit: 2, deadLetters: dead }
  publish: [ { at: 1, count: 5 } ]
  consumers: { x: { from: 0.4, until: 2.5, does: hold }, y: { from: 1.8 } }
  got:
    rabbitmq@3.10: { dead: 1..3, x: 1..5, y: 4* 5* }
    rabbitmq-quorum@3.10: { x: 1..5, y: 1*..5* }
- name: a message fails while the queue is full
  params: { queueLimit: 2, deadLetters: dead }
  publish: [ { at: 1, count: 3 } ]
  consumers: { x: { from: 0.4, prefetch: 1, takes: 0.5, does: fail-once } }
  got:
    rabbitmq@3.10: { dead: "1", x: 1 2 2* 3 3* }
    rabbitmq-quorum@3.10: { x: 1..3 1*..3* }
- name: a burst overflows
  params: { queueLimit: 2, deadLetters: dead }
  publish: [ { at: 0.3, count: 7 } ]
  consumers: { x: { from: 1, prefetch: 1 } }
  got:
    rabbitmq@3.10: { dead: 1..5, x: 6 7 }
    rabbitmq-quorum@3.10: { dead: 1..5, x: 6 7 }
- name: a TTL ends behind a slow consumer
  params: { ttl: 1s, deadLetters: dead }
  publish: [ { at: 1, count: 8 } ]
  consumers: { x: { from: 0.4, prefetch: 2, takes: 0.4 } }
  got:
    rabbitmq@3.10: { dead: 5..8, x: 1..4 }
    rabbitmq-quorum@3.10: { dead: 5..8, x: 1..4 }
- name: a failed message goes to the next consumer in turn
  publish: [ { at: 1.6, count: 3, every: 0.5 } ]
  consumers: { x: { from: 0.4, takes: 0.1, does: fail }, y: { from: 0.8 }, z: { from: 1.2 } }
  got:
    rabbitmq@3.10: { x: 1 3, y: 1* 3*, z: "2" }
    rabbitmq-quorum@3.10: { x: 1 3, y: 1* 3*, z: "2" }
- name: consumers get room in another order
  publish: [ { at: 1.6, count: 3 }, { at: 3, count: 3 } ]
  consumers: { x: { from: 0.4, prefetch: 1, takes: 0.9 }, y: { from: 0.8, prefetch: 1, takes: 0.6 }, z: { from: 1.2, prefetch: 1, takes: 0.3 } }
  got:
    rabbitmq@3.10: { x: 1 4, y: 2 5, z: 3 6 }
    rabbitmq-quorum@3.10: { x: 1 6, y: 2 5, z: 3 4 }
    nats-jetstream: { x: 1 6, y: 2 5, z: 3 4 }
- name: open fetches take turns
  publish: [ { at: 2, count: 12 } ]
  consumers: { x: { from: 0.4, prefetch: 1, does: hold }, y: { from: 0.8, prefetch: 3, does: hold }, z: { from: 1.2, prefetch: 5, does: hold } }
  got:
    nats-jetstream: { x: "1", y: 2 4 6, z: 3 5 7..9 }
- name: a failure while returned messages wait
  params: { maxDeliveries: 9 }
  publish: [ { at: 0.3, count: 6 } ]
  consumers: { x: { from: 0.8, prefetch: 1, takes: 1.2, does: fail-once }, y: { from: 1.2, until: 1.6, prefetch: 2, does: hold } }
  lasts: 5
  got:
    rabbitmq-quorum@3.10: { x: 1 2* 3* 1*, y: 2 3 }
- name: a death ends the last delivery of several messages
  params: { maxDeliveries: 1, deadLetters: dead }
  publish: [ { at: 0.3, count: 6 } ]
  consumers: { x: { from: 1, until: 2, prefetch: 4, does: hold }, y: { from: 3 } }
  got:
    rabbitmq-quorum@3.10: { dead: 1..4, x: 1..4, y: 5 6 }
- name: exhausted messages stay in a full stream
  params: { queueLimit: 3, overflow: reject-publish, maxDeliveries: 1 }
  publish: [ { at: 0.3, count: 2 }, { at: 2, count: 3, every: 0.3 } ]
  consumers: { x: { from: 1, prefetch: 1, does: fail } }
  got:
    nats-jetstream: { unconfirmed: 4 5, x: 1..3 }
- name: a stalled job has a priority
  params: { visibilityTimeout: 1s, renewEvery: 0.5s, checkEvery: 1s }
  publish: [ { at: 0.3, count: 1, priority: 3 }, { at: 1.8, count: 4, priority: 1 } ]
  consumers: { x: { from: 1, until: 1.3, prefetch: 1, does: hold }, y: { from: 2.5, prefetch: 1, takes: 0.8 } }
  lasts: 7
  got:
    bullmq: { x: "1", y: 2 3 1* 4 5 }
- name: a delayed job has a priority
  params: { deliveryDelay: { late: 0.5s, other: 0s } }
  publish: [ { at: 0.3, count: 1, f: late, priority: 1 }, { at: 0.5, count: 2, priority: 2 }, { at: 1.4, count: 1, priority: 1 } ]
  consumers: { x: { from: 2, prefetch: 1 } }
  got:
    bullmq: { x: 4 1..3 }
