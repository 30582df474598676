# yaml-language-server: $schema=../foretell.schema.json
#
# Pages have max-age=5 and stale-if-error=600, and the origin returns 503 for 20 s. With a proxy that follows RFC 5861,
# no user would notice. Varnish ignores stale-if-error, and the first 503 replaces the stale page in its cache. nginx
# obeys the header only when the connection fails. Both proxies then send every request to the origin. Both can be
# configured to serve stale pages instead.
#
#     foretell sweep scenarios/cdn/origin-503.yaml
#
# EXPECTED: fail
name: A CDN whose origin returns 503
question: The origin returns 503 from 20 s to 40 s. Does stale-if-error keep the site up?
duration: 60s
warmUp: 5s
nodes:
  cdn: { model: caching/http-proxy, params: { like: varnish, upstream: origin } }
  origin:
    model: caching/http-origin
    params: { headers: [ max-age=5, stale-if-error=600 ], service: 'lognormal(p50=80ms, p99=300ms)' }
network: { latency: 5ms }
clients:
  users: { target: cdn, arrivals: poisson(80/s), keys: 'zipf(20, 0.9)', timeout: 5s }
faults:
  - { at: 20s, for: 20s, respond: origin, status: 503 }
expect:
  - availability(users) > 99%
report: [ dashboard, cache-by-variant ]
sweep:
  proxy:
    RFC 5861: { nodes.cdn.params.like: none }
    Varnish: {}
    nginx: { nodes.cdn.params.like: nginx }
    Varnish that abandons a 5xx: { nodes.cdn.params.errorsReplace: false, nodes.cdn.params.staleWhileRevalidate: 10min }
    nginx with use_stale http_503: { nodes.cdn.params.like: nginx, nodes.cdn.params.staleIfError: unlimited }
