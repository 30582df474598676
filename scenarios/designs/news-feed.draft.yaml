# yaml-language-server: $schema=../foretell.schema.json
# A draft that does not run yet: it has not been converted to the model messaging/queue.
name: A news feed with fan-out on write
question: How late does a post reach its readers, and how does a celebrity affect the others?
duration: 5min
nodes:
  api:
    model: service
    count: 6
    params:
      threads: 100
      operations:
        post:
          - compute 1ms
          - call posts.write
          - publish fan-out
        read:
          - compute 1ms
          - call feeds
          - together: [ call posts, call posts, call profiles ]
    calls:
      posts: { timeout: 50ms, attempts: 2, hedge: "percentile(95%)" }
      profiles: { timeout: 20ms, fallback: value(null) }
  fan-out: { model: queue, params: { retention: 1d } }
  writers:
    model: service
    count: 10
    params:
      takes: fan-out
      operations:
        post:
          - compute 1ms
          - by chance: { 99%: [ repeat 200: [ call feeds.append ] ], 1%: [ repeat 100000: [ call feeds.append ] ] }
  posts: { model: replication/leaderless, count: 5 }
  feeds: { model: replication/leaderless, count: 5 }
  profiles: { model: service, count: 2, params: { operations: { read: [ wait lognormal(p50=2ms, p99=15ms) ] } } }
clients:
  readers: { target: api, balance: random, arrivals: poisson(2000/s), operations: { read: 100% }, keys: zipf(1000000, 1) }
  authors: { target: api, balance: random, arrivals: poisson(20/s), operations: { post: 100% }, keys: zipf(1000000, 1) }
expect:
  - p99(readers) < 200ms
  - p99(writers.age) < 30s
