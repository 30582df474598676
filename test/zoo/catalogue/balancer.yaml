about: "The load balancer: each algorithm and health check rule has a test that fails if it is broken."
mutants:
  - name: round robin ignores weights
    source: docs/components/traffic.md
    file: models/traffic/load-balancer/pick/round-robin.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "credit >= cost"
    replace: "credit > 0"
    foundBy: ["round robin, with weights"]
  - name: smooth round robin gives a tie to the last server
    source: nginx 1.22.1, measured
    file: src/model/balancing/round-robin.ts
    test: test/models/traffic/nginx.slow.test.ts
    find: "first.index < best"
    replace: "first.index > best"
    foundBy: ["smooth round robin"]
  - name: HAProxy's round robin discards the remainders of its weight calculation
    source: HAProxy 2.6.12, measured
    file: models/traffic/load-balancer/pick/haproxy-round-robin.ts
    test: test/models/traffic/recorded.test.ts
    find: "total + turn.remainder"
    replace: total
    foundBy: ["true, balance: round-robin"]
  - name: static round robin builds its table from unrounded scores
    source: HAProxy 2.6.12, measured
    file: models/traffic/load-balancer/pick/table.ts
    test: test/models/traffic/haproxy.slow.test.ts
    find: "Math.trunc("
    replace: "("
    foundBy: ["static-round-robin with"]
  - name: the algorithm `first` picks the last server
    source: docs/components/traffic.md
    file: models/traffic/load-balancer/pick.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "servers.find("
    replace: "servers.findLast("
    foundBy: ["first fills"]
  - name: least connections ignores weights
    source: HAProxy 2.6.12, measured
    file: src/model/balancing/least.ts
    test: test/models/traffic/haproxy.slow.test.ts
    find: "0 : (load + 1) / weight"
    replace: "0 : load + 1"
    foundBy: ["leastconn follows"]
  - name: nginx's least connections always gives a tie to the first server
    source: nginx 1.22.1, measured
    file: src/model/balancing/round-robin.ts
    test: test/models/traffic/nginx.slow.test.ts
    find: "-= total;"
    replace: "-= 0 * total;"
    foundBy: ["least_conn breaks"]
  - name: peak EWMA does not react to latency peaks
    source: Finagle, peak EWMA
    file: src/model/balancing/least.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "Math.max(latency, "
    replace: "Math.max(0, "
    foundBy: ["peak EWMA avoids a server after one slow response, and returns when that has decayed"]
  - name: random ignores weights
    source: docs/components/traffic.md
    file: src/model/balancing/random.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "total += weight"
    replace: "total += Math.sign(weight)"
    foundBy: ["random follows"]
  - name: power of two choices can pick the same server twice
    source: Mitzenmacher 2001
    file: src/model/balancing/random.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: 'drawnIn[next.index] = picks;'
    replace: ''
    foundBy: ["two choices are"]
  - name: HAProxy's random algorithm samples only one server
    source: HAProxy 2.6.12, measured
    file: models/traffic/load-balancer/pick/ring.ts
    test: test/models/traffic/haproxy.slow.test.ts
    find: "i < draws"
    replace: "i < 1"
    foundBy: ["random draws"]
  - name: the hash table is not rebuilt when a server leaves
    source: HAProxy 2.6.12, measured
    file: models/traffic/load-balancer/pick/table.ts
    test: test/models/traffic/haproxy.slow.test.ts
    find: "table = undefined;"
    replace: "table ??= undefined;"
    foundBy: ["when one of ten"]
  - name: nginx's hash does not rehash when a server is down
    source: the manual of nginx, ip_hash
    file: models/traffic/load-balancer/pick/table.ts
    test: test/models/traffic/nginx.slow.test.ts
    find: "low + i"
    replace: low
    foundBy: ["hash moves only"]
  - name: nginx's ip_hash reads the whole address
    source: nginx 1.22.1, measured
    file: models/traffic/load-balancer/pick.ts
    test: test/models/traffic/nginx.slow.test.ts
    find: "return ctx.address(from).split('.')[0]!"
    replace: "return ctx.address(from)"
    foundBy: ["ip_hash sends"]
  - name: bounded loads admit one request too many
    source: HAProxy 2.6.12, measured
    file: models/traffic/load-balancer/pick/ring.ts
    test: test/models/traffic/haproxy.slow.test.ts
    find: "server.load < slots"
    replace: "server.load <= slots"
    foundBy: ["a hot key"]
  - name: a priority level never spills over
    source: the manual of Envoy, priority levels
    file: models/traffic/load-balancer/rotation.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "/ ctx.params.spillBelow"
    replace: "/ 0"
    foundBy: ["a priority level spills"]
  - name: a successful health check does not reset the failure count
    source: docs/components/traffic.md
    file: models/traffic/load-balancer/checks.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "? 0 : server.streak + 1"
    replace: "? server.streak : server.streak + 1"
    foundBy: ["rise and fall"]
  - name: any successful request resets nginx's failure count
    source: nginx 1.22.1, measured
    file: models/traffic/load-balancer/nginx-failures.ts
    test: test/models/traffic/nginx.slow.test.ts
    find: "failedAt < server"
    replace: "failedAt <= server"
    foundBy: ["failures add up"]
  - name: the balancer reports only the outcome of its last attempt
    source: Herlihy and Wing 1990
    file: models/traffic/load-balancer/proxy.ts
    test: test/models/traffic/load-balancer.slow.test.ts
    find: "result.ok || result.status === 'no' || !mayHaveHappened"
    replace: "true"
    foundBy: ["keeps an unknown outcome"]
