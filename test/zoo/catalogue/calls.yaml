about: "Calls between services: retries keep their request id, unknown outcomes stay unknown, and policies limit the load."
mutants:
  - name: a service forwards a request under a new request id
    source: 'Lee et al., "Implementing Linearizability at Large Scale and Low Latency" (RIFL), SOSP 2015, §3'
    file: src/sim/world/callers.ts
    scenario: test/scenarios/services/raft-hunt.yaml
    find: this.outgoingOf(edge, request, request, request)
    replace: 'this.outgoingOf(edge, request, { ...request, session: 1e9 + request.id }, request)'
    foundBy: [linearizable(app)]
  - name: a service reports an unknown outcome as a failure
    source: 'Herlihy and Wing 1990: an operation without a response may have taken effect'
    file: src/sim/world/callers.ts
    scenario: test/scenarios/services/raft-hunt.yaml
    find: this.respond(node, request, status, value, error, undefined, undefined, details
    replace: "this.respond(node, request, status === 'unknown' ? 'fail' : status, value, error, undefined, undefined, details"
    foundBy: [linearizable(app)]
  - name: a call reports the outcome of its last attempt, not the least certain one
    source: 'Herlihy and Wing 1990: an operation without a response may have taken effect'
    file: src/sim/calls/fallback.ts
    test: test/sim/calls/outcomes.test.ts
    find: unknownOutcome === undefined
    replace: unknownOutcome !== null
    foundBy: ["the outcome is unknown if one attempt may have taken effect and the last was refused"]
  - name: a redirected request is treated as a new operation
    source: Raft §8
    file: src/sim/calls/calls.ts
    scenario: test/scenarios/services/raft-hunt.yaml
    find: balancer.named?.(to, outgoing.request);
    replace: |-
      attempt.operation.outgoing = { ...outgoing, session: 1e9 + attempt.id };
            balancer.named?.(to, outgoing.request);
    foundBy: [linearizable(app)]
  - name: a service drops the token of a response
    source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994'
    file: src/sim/world/callers.ts
    scenario: test/scenarios/services/tokens-hunt.yaml
    find: tokens = this.seen.get(id);
    replace: tokens = undefined;
    foundBy: [read-your-writes(app), monotonic-reads(app), monotonic-writes(app), writes-follow-reads(app)]
  - name: a service drops the token of a request
    source: 'Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994'
    file: src/sim/world/callers.ts
    scenario: test/scenarios/services/tokens-hunt.yaml
    find: 'tokens: joinTokens(request?.tokens, seen)'
    replace: 'tokens: seen'
    foundBy: [read-your-writes(app), monotonic-reads(app), monotonic-writes(app), writes-follow-reads(app)]
  - name: a write with an unknown outcome counts as safe to retry
    source: 'RFC 9110, §9.2.2: a request that is not idempotent is not retried'
    file: src/sim/calls/retry-rule.ts
    scenario: test/scenarios/services/quorums-hunt.yaml
    find: (retry === 'safe' && kinds.isRead(f))
    replace: retry === 'safe'
    foundBy: [linearizable(app)]
  - name: the deadline is not propagated
    source: 'Beyer et al., "Site Reliability Engineering", 2016, chapter 22: deadline propagation'
    file: src/sim/calls/calls.ts
    test: test/sim/calls/outcomes.test.ts
    find: until !== Infinity && policy.passDeadline
    replace: until === 0 && policy.passDeadline
    foundBy: ["the remaining time is propagated, and no call is made when none is left"]
  - name: a breaker counts calls that began before it opened
    source: 'Nygard, "Release It!", 2nd ed., 2018, chapter 5'
    file: src/sim/calls/breaker.ts
    test: test/sim/calls/breaker.slow.test.ts
    find: if (of !== period && late === 'ignored') return;
    replace: if (of > period) return;
    foundBy: ["ignores results of calls that began before it opened"]
  - name: a half-open breaker admits every call
    source: 'Nygard, "Release It!", 2nd ed., 2018, chapter 5'
    file: src/sim/calls/breaker.ts
    test: test/sim/calls/breaker.slow.test.ts
    find: if (state === 'open' || hasAllProbes())
    replace: if (state === 'open')
    foundBy: ["when half-open, admits the configured number of probes and closes if all succeed"]
  - name: failures refill the retry budget
    source: the standard retry mode of the AWS SDKs
    file: src/sim/calls/calls.ts
    test: test/sim/calls/retries.slow.test.ts
    find: |2-
          edge.balancer.avoid?.(to);
    replace: |2-
          edge.budget?.succeeded(operation.retries?.paid ?? 0);
          edge.balancer.avoid?.(to);
    foundBy: ["tokens run out at a high failure rate, but not at a low one"]
  - name: jitter is the same for all callers
    source: 'Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015'
    file: src/sim/calls/backoff.ts
    test: test/sim/calls/retries.slow.test.ts
    find: random.uniform() * grown(growth, before)
    replace: 0.5 * grown(growth, before)
    foundBy: ['full-jitter(10ms, 2s)']
  - name: a late response completes an operation a second time
    source: 'Dean and Barroso, "The Tail at Scale", CACM 56(2), 2013: the first response counts'
    file: src/sim/calls/calls.ts
    test: test/sim/calls/together.test.ts
    find: |2-
          operation.over = true;
          if (operation.last !== undefined) this.abandon(operation);
    replace: |2-
          operation.over = true;
    foundBy: ["an operation gets exactly one response"]
  - name: a timeout in the connection queue counts as a failure of the callee
    source: 'Nygard, "Release It!", 2nd ed., 2018, chapter 5'
    file: src/sim/calls/slots.ts
    test: test/sim/calls/together.test.ts
    find: operation.edge.breaker?.withdrawn(period);
    replace: operation.edge.breaker?.ended(period, false, engine.port.kernel.now);
    foundBy: ["a call that never got a connection does not count against the callee"]
  - name: a cancelled attempt keeps its connection
    source: 'Dean and Barroso, "The Tail at Scale", CACM 56(2), 2013'
    file: src/sim/calls/calls.ts
    test: test/sim/calls/together.test.ts
    find: |2-
          this.close(attempt, undefined, 'cancelled');
    replace: |2-
          attempt.over = true;
          this.waiting.delete(attempt.id);
          remove(attempt.operation, attempt);
    foundBy: [the losing attempt of a hedge releases its connection]
