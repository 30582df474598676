# yaml-language-server: $schema=../foretell.schema.json
#
# A job writes a post to 100 timelines in 52 ms. A celebrity's post becomes 200 such jobs, which occupy the three writers for
# 3.5 s. Ordinary posts wait behind those jobs, unless they have a higher priority.
#
#     foretell sweep scenarios/designs/news-feed.yaml --set size=small
#     foretell run scenarios/designs/news-feed.yaml
#     foretell run scenarios/designs/news-feed.yaml --set size=full
#     foretell size scenarios/designs/news-feed.yaml --vary nodes.writers.count --runs 5
#     foretell limit scenarios/designs/news-feed.yaml --runs 5
name: A news feed with fan-out on write
question: How late does a post reach its readers, and how does a celebrity affect the others?
operations: { timeline: read, post: write, celebrity-post: write }
nodes:
  api:
    model: service
    count: 2
    params:
      cores: 1
      operations:
        timeline: [ compute exponential(4ms), call feeds.read, if missing: [ call posts, call feeds.fill ] ]
        other: [ compute 4ms, call posts, call fan-out ]
  posts: { model: database, params: { cores: 4, service: { timeline: 20ms, write: 4ms } } }
  fan-out:
    model: messaging/queue
    params: { consumers: writers, prefetch: 2, priorities: [ post, batch ], measuredOperations: [ post ] }
  writers:
    model: service
    count: 3
    params:
      threads: 1
      operations:
        celebrity-post: [ repeat 200: [ call fan-out.batch ] ] # 20,000 followers
        other: [ repeat 100: [ call feeds.write ] ] # one timeline per follower
  feeds: { model: caching/cache, params: { hitRatio: 98%, threads: 1, service: 20us } }
network: { latency: 0.25ms }
clients:
  readers: { target: api, balance: random, arrivals: poisson(250/s), operations: { timeline: 100% }, keys: uniform(1M) }
  authors: { target: api, balance: random, arrivals: poisson(10/s), operations: { post: 100% }, keys: uniform(1M) }
  celebrity: { target: api, balance: random, arrivals: "trace([2s])", operations: { celebrity-post: 100% } }
expect:
  - p99(readers) < 100ms
  - p95(fan-out.done) < 500ms # ordinary posts
  - lag(writers) < 6s # all posts
sweep:
  size:
    small: {}
    full: # 36,000 reads a second need 144 cores, and 360 posts a second need 19 writers
      clients.readers.arrivals: poisson(36k/s)
      clients.readers.keys: uniform(100M)
      clients.authors.arrivals: poisson(360/s)
      clients.authors.keys: uniform(100M)
      nodes.api.count: 30
      nodes.api.params.cores: 8
      nodes.posts.params.cores: 32
      nodes.writers.count: 40
      nodes.feeds.count: 4
  order:
    posts first: {}
    first in, first out: { nodes.fan-out.params.priorities: [] }
