about: Mutants of rate limits and overload control. Each must make a test fail.
mutants:
  - name: a token bucket has no capacity limit
    source: Turner 1986
    file: models/kit/limiters/buckets.ts
    test: test/models/kit/limiters.test.ts
    find: "Math.max(0, cells[at]! - Math.max"
    replace: "(cells[at]! - Math.max"
    foundBy: ["a token bucket"]
  - name: a leaky bucket delays no request
    source: Turner 1986
    file: models/kit/limiters/buckets.ts
    test: test/models/kit/limiters.test.ts
    find: "quota.delay ?? 0"
    replace: "Infinity"
    foundBy: ["a leaky bucket"]
  - name: GCRA charges refused requests
    source: ITU-T I.371
    file: models/kit/limiters/buckets.ts
    test: test/models/kit/limiters.test.ts
    find: "= now + reset"
    replace: "= now + ahead + cost * interval"
    foundBy: ["GCRA reports limit, remaining, reset and retry after"]
  - name: limit_req counts refused requests
    source: nginx 1.22.1, measured
    file: models/kit/limiters/buckets.ts
    test: test/models/traffic/gateway.test.ts
    find: "allowed && cost > 0"
    replace: "cost > 0"
    foundBy: ["nginx with burst"]
  - name: a fixed window ends an instant late
    source: docs/components/services.md
    file: models/kit/limiters/windows.ts
    test: test/models/kit/limiters.test.ts
    find: "(Math.floor(now / period) + 1)"
    replace: "Math.ceil(now / period)"
    foundBy: ["a fixed window"]
  - name: a sliding log keeps a request too long
    source: docs/components/services.md
    file: models/kit/limiters/windows.ts
    test: test/models/kit/limiters.test.ts
    find: "! <= now"
    replace: "! < now"
    foundBy: ["a sliding log"]
  - name: a sliding counter weights the previous window by the elapsed time
    source: Cloudflare 2017
    file: models/kit/limiters/windows.ts
    test: test/models/kit/limiters.test.ts
    find: "Math.min(left, period)"
    replace: "(period - left)"
    foundBy: ["a sliding counter"]
  - name: a stick table aligns its windows to the clock
    source: HAProxy 2.6.12, measured
    file: models/kit/limiters/windows.ts
    test: test/models/kit/limiters.test.ts
    find: "isHaproxy ? now"
    replace: "false ? now"
    foundBy: ["the rate of HAProxy"]
  - name: dividing a limit among nodes discards the remainder
    source: docs/components/services.md
    file: models/traffic/gateway/rule.ts
    test: test/models/traffic/gateway.test.ts
    find: "all + place"
    replace: "all"
    foundBy: ["the shares"]
  - name: a gateway fails open instead of closed
    source: docs/components/services.md
    file: models/traffic/gateway.ts
    test: test/models/traffic/gateway.test.ts
    find: "onStoreFailure === 'open'"
    replace: "true"
    foundBy: ["onStoreFailure:"]
  - name: CoDel increases its drop rate linearly
    source: RFC 8289 §5.6
    file: src/sim/world/resource/overload.ts
    test: test/sim/world/resource/overload.test.ts
    find: "Math.sqrt(this.count)"
    replace: "this.count"
    foundBy: ["CoDel tolerates"]
  - name: CoDel does not resume from its previous drop rate
    source: RFC 8289 §5.5
    file: src/sim/world/resource/overload.ts
    test: test/sim/world/resource/overload.test.ts
    find: "MEMORY = 16"
    replace: "MEMORY = 0"
    foundBy: ["CoDel resumes"]
  - name: adaptive LIFO is always LIFO
    source: Maurer, Fail at Scale, 2015
    file: src/sim/world/resource/overload.ts
    test: test/sim/world/resource/overload.test.ts
    find: "this.overload.lifoAfter ?? Infinity"
    replace: "0"
    foundBy: ["adaptive LIFO"]
  - name: a job displaces another job of the same priority
    source: docs/components/services.md
    file: src/sim/world/resource/overload.ts
    test: test/sim/world/resource/overload.test.ts
    find: "last.priority <= ("
    replace: "last.priority < ("
    foundBy: ["a higher-priority job"]
  - name: AIMD raises the limit although the limit is not being used
    source: Netflix concurrency-limits
    file: src/sim/calls/limit/adaptive.ts
    test: test/sim/calls/adaptive.test.ts
    find: "Number(isUsed(limit, inFlight))"
    replace: "1"
    foundBy: ["AIMD"]
  - name: Vegas ignores a long queue
    source: Netflix concurrency-limits
    file: src/sim/calls/limit/adaptive.ts
    test: test/sim/calls/adaptive.test.ts
    find: "dropped || queue > beta"
    replace: "dropped"
    foundBy: ["Vegas"]
  - name: the gradient is allowed to fall below 0.5
    source: Netflix concurrency-limits
    file: src/sim/calls/limit/adaptive.ts
    test: test/sim/calls/adaptive.test.ts
    find: "Math.max(0.5,"
    replace: "Math.max(0,"
    foundBy: ["the gradient"]
  - name: client-side throttling does not count the requests that it rejects itself
    source: Site Reliability Engineering, chapter 21
    file: src/sim/calls/throttle.ts
    test: test/sim/calls/adaptive.test.ts
    find: "this.ended('unsent');"
    replace: ";"
    foundBy: ["side throttling"]
