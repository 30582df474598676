about: Mutants of the HTTP proxy, which break its handling of response age, purges and private responses.
mutants:
  - name: a proxy ignores the age that a response already has
    source: RFC 9111 §4.2.3
    file: models/caching/http-proxy/freshness.ts
    scenario: test/scenarios/cdn/tiers-hunt.yaml
    find: "seconds(headers.age, 0)"
    replace: "0"
    foundBy: ["staleness(app) <= 1s"]
  - name: a proxy stores a response that was fetched before a purge
    source: docs/components/caches.md
    file: models/caching/http-proxy/fetch.ts
    test: test/models/caching/http/proxy.slow.test.ts
    find: "isCurrent && substitute"
    replace: "substitute"
    foundBy: ["before a purge"]
  - name: a proxy shares a private response
    source: RFC 9111 §5.2.2.7
    file: models/caching/http-proxy/freshness.ts
    test: test/models/caching/http/proxy.slow.test.ts
    find: "headers.private ?? "
    replace: ""
    foundBy: ["private is never shared"]
