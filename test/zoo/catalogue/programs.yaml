about: Typical races in small HTTP services, which run as real code. Each scenario uses the default settings of a hunt.
mutants:
  - name: a service reads a balance, and writes it back after an await
    source: check-then-act
    file: test/zoo/programs/ledger.ts
    scenario: test/zoo/programs/ledger.yaml
    find: "await cas(key, account, next)"
    replace: "(await fetch(`http://db/${key}`, { method: 'PUT', body: JSON.stringify(next) })).ok"
    foundBy: ["counter(app)"]
    seeds: 200
  - name: a service remembers idempotency keys only in memory
    source: needs a crash between a deposit and its retry
    file: test/zoo/programs/ledger.ts
    scenario: test/zoo/programs/ledger.yaml
    find: "const id = c.req.header('idempotency-key')!;"
    replace: "const id = ((globalThis.ids ??= {})[c.req.header('idempotency-key')] ??= crypto.randomUUID());"
    foundBy: ["counter(app)"]
    seeds: 200
  - name: a service remembers only the last idempotency key
    source: needs a lost response, and another deposit before the retry
    file: test/zoo/programs/ledger.ts
    scenario: test/zoo/programs/gateway.yaml
    find: "applied: [...applied, id]"
    replace: "applied: [id]"
    foundBy: ["counter(app)"]
    seeds: 200
  - name: a gateway retries without an idempotency key
    source: needs a lost or late response
    file: test/zoo/programs/gateway.ts
    scenario: test/zoo/programs/gateway.yaml
    find: "'idempotency-key': id"
    replace: "'idempotency-key': crypto.randomUUID()"
    foundBy: ["counter(app)"]
    seeds: 200
  - name: a service reports its own timeout as a definite failure
    source: needs a stall that outlasts the timeout
    file: test/zoo/programs/register.ts
    scenario: test/zoo/programs/register-timeout.yaml
    find: "const hadNoEffect = "
    replace: "const hadNoEffect = error.name === 'TimeoutError' || "
    foundBy: ["linearizable(app)"]
    seeds: 200
  - name: a service reports a 504 of the store as a definite failure
    source: needs a stall of a second, and a client that waits longer
    file: test/zoo/programs/register.ts
    scenario: test/zoo/programs/register.yaml
    find: "error.status === 503"
    replace: "error.status >= 503"
    foundBy: ["linearizable(app)"]
    seeds: 200
  - name: a service repeats a write after a timeout
    source: needs a long stall, and another write between the two attempts
    file: test/zoo/programs/register.ts
    scenario: test/zoo/programs/register-timeout.yaml
    find: "await save(key, value);"
    replace: "await save(key, value).catch((error) => error.name === 'TimeoutError' ? save(key, value).catch(() => Promise.reject(error)) : Promise.reject(error));"
    foundBy: ["linearizable(app)"]
    seeds: 200
  - name: a service does not handle the rejection of a background write
    source: a floating promise
    file: test/zoo/programs/register.ts
    scenario: test/zoo/programs/register.yaml
    find: ".catch((error) => console.warn(error.message))"
    replace: ""
    foundBy: ["invariant(web): no-exception"]
    seeds: 200
  - name: a service caches a late response after an invalidation
    source: Nishtala et al. 2013, stale sets
    file: test/zoo/programs/cache.ts
    scenario: test/zoo/programs/cache.yaml
    find: "if (isCurrent()) values.set"
    replace: "values.set"
    foundBy: ["linearizable(app)"]
    seeds: 200
  - name: a service does not wait for the invalidation of its peers
    source: fire and forget
    file: test/zoo/programs/cache.ts
    scenario: test/zoo/programs/cache-peers.yaml
    find: "await Promise.all("
    replace: "Promise.allSettled("
    foundBy: ["read-your-writes(app)"]
    seeds: 200
  - name: a service acknowledges an addition before its batch is stored
    source: needs a crash
    file: test/zoo/programs/batch.ts
    scenario: test/zoo/programs/batch.yaml
    find: "await stored.get(key); // acknowledge only what is stored"
    replace: ""
    foundBy: ["counter(app)"]
    seeds: 200
  - name: a service checks its lease on the wall clock, and then writes
    source: Kleppmann 2016, How to do distributed locking
    file: test/zoo/programs/lease.ts
    scenario: test/zoo/programs/lease.yaml
    find: "if (!(await cas(key, leased, next))) return c.json('the lease has expired', 503);"
    replace: |-
      if (Date.now() > leased.lease.until - 100) return c.json('the lease has expired', 503);
      if (!(await fetch(`http://db/${key}`, { method: 'PUT', body: JSON.stringify(next) })).ok) throw new Error('not stored');
    foundBy: ["counter(app)"]
    seeds: 200
