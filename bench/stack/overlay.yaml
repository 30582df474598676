# What a user adds to the imported scenario. Each entry becomes one `--set`. No number here was measured or fitted:
# `{{PATH}}` copies the time of an imported step, and everything else is in the files under services/.

# nginx.conf. nginx writes no spans, so the import does not know of it.
nodes.nginx: { model: traffic/load-balancer, params: { like: nginx@1.22, upstream: web, connections: keep-alive } }
nodes.nginx.params.failTimeout: 1s
nodes.web.count: 2

# web.cjs: the pools, and the cache-aside logic, which the import sees only as a branch with a fixed probability.
nodes.web.calls.postgresql.like: pg@8
nodes.web.calls.postgresql.limit: pool(4)
nodes.web.calls.pricing.limit: pool(5)
nodes.web.calls.redis.fallback: value(null)
nodes.web.params.operations.get-products-id:
  - compute {{nodes.web.params.operations.get-products-id.0}}
  - call redis.read
  - if missing: [ call postgresql.pg-query-select-postgres, call redis.fill ]

# The import writes both stores as plain delays. Their models add keys, expiry and locks.
nodes.redis:
  model: caching/cache
  params: { like: redis@7.0, start: cold, threads: unlimited, service: "{{nodes.redis.params.operations.get.0}}" }
nodes.redis.params.ttl: 2s
nodes.postgresql:
  model: database
  disk: { sync: 0s } # The traced times include the commit.
  params:
    cores: unlimited # The queries sleep.
    service:
      pg-query-select-postgres: "{{nodes.postgresql.params.operations.pg-query-select-postgres.0}}"
      pg-query-update-postgres: "{{nodes.postgresql.params.operations.pg-query-update-postgres.0}}"
      other: 0s # There is no other query.
operations: { get-products-id: read, pg-query-select-postgres: read, pg-query-update-postgres: write }

# The load test.
clients.users.target: nginx
clients.users.operations: { get-products-id: 70%, post-orders-id: 30% }
clients.users.keys: uniform(150)
clients.users.timeout: 5s
clients.users.history: true
