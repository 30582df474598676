about: Mutants of the message queue. A confirmed message must survive crashes, snapshots and failovers, and must stay in order. Duplicates must be removed or flagged.
mutants:
  - name: a publish is confirmed before it is on the disk
    source: docs/components/queues.md
    file: models/messaging/queue/journal.ts
    scenario: scenarios/messaging/queue-hunt.yaml
    find: "journal.unsafe.push({ index, entry, effects });"
    replace: "journal.unsafe.push({ index, entry, effects }); perform(state, entry, effects, ctx);"
    foundBy: [at-least-once(orders), in-order(orders)]
  - name: a publish is confirmed before the mirrors have it
    source: docs/components/queues.md
    file: models/messaging/queue/journal.ts
    scenario: test/scenarios/messaging/mirrors-hunt.yaml
    find: "safe = Math.min(safe, durable)"
    replace: "safe = Math.max(safe, durable)"
    foundBy: [at-least-once(orders)]
  - name: a mirror acknowledges a publish without storing it
    source: docs/components/queues.md
    file: models/messaging/queue/mirrors.ts
    scenario: test/scenarios/messaging/mirrors-hunt.yaml
    find: "append(state, entry, ctx)"
    replace: "append(state, { ...entry, command: { kind: 'tick' } }, ctx)"
    foundBy: [at-least-once(orders)]
  - name: a leader confirms a publish before it is committed
    source: docs/components/queues.md
    file: models/messaging/queue/propose.ts
    scenario: test/scenarios/messaging/quorum-hunt.yaml
    find: "else state.log.propose(entry);"
    replace: "else if (state.log.propose(entry) && request) ctx.ok(request, null);"
    foundBy: [at-least-once(orders), in-order(orders)]
  - name: a message is deleted when it is sent
    source: docs/components/queues.md
    file: models/messaging/queue/machine/dispatch.ts
    scenario: scenarios/messaging/queue-hunt.yaml
    find: "if (ack === 'auto')"
    replace: "if (ack)"
    foundBy: ["invariant(orders): conservation-audit", at-least-once(orders), in-order(orders)]
  - name: a snapshot leaves out messages that wait in a FIFO group
    source: docs/components/queues.md
    file: models/messaging/queue/machine/snapshot.ts
    scenario: scenarios/messaging/queue-hunt.yaml
    find: "(item) => ({ ...item }))"
    replace: "(item) => ({ ...item })).filter(({ status }) => status !== 'blocked')"
    foundBy: ["invariant(orders): conservation-audit", at-least-once(orders), in-order(orders)]
  - name: a message is deleted before the dead-letter queue has it
    source: docs/components/queues.md
    file: models/messaging/queue/dead-letters.ts
    scenario: test/scenarios/messaging/dead-letters-hunt.yaml
    find: "status === 'ok' || status === 'no'"
    replace: "status !== 'redirect'"
    foundBy: [at-least-once(jobs)]
  - name: a snapshot leaves out dead letters
    source: docs/components/queues.md
    file: models/messaging/queue/machine/snapshot.ts
    scenario: test/scenarios/messaging/dead-letters-hunt.yaml
    find: "dead: [...dead]"
    replace: "dead: []"
    foundBy: [at-least-once(jobs)]
  - name: a full queue confirms messages that it rejects
    source: docs/components/queues.md
    file: models/messaging/queue/effects.ts
    scenario: test/scenarios/messaging/dead-letters-hunt.yaml
    find: "isRefused = true"
    replace: "isRefused = false"
    foundBy: [at-least-once(jobs)]
  - name: the deduplication window discards ids too early
    source: docs/components/queues.md
    file: models/messaging/queue/machine/publish.ts
    scenario: test/scenarios/messaging/at-most-once-hunt.yaml
    find: "+ deduplicate <="
    replace: "+ deduplicate / 1000 <="
    foundBy: [at-most-once(metrics)]
  - name: a snapshot leaves out the deduplication window
    source: docs/components/queues.md
    file: models/messaging/queue/machine/snapshot.ts
    scenario: test/scenarios/messaging/at-most-once-hunt.yaml
    find: "seen: [...seen]"
    replace: "seen: []"
    foundBy: [at-most-once(metrics)]
  - name: a restarted replica repeats the deliveries in its log
    source: docs/components/queues.md
    file: models/messaging/queue/effects.ts
    scenario: test/scenarios/messaging/at-most-once-hunt.yaml
    find: "if (epoch === state.epoch)"
    replace: "if (home === ctx.self)"
    foundBy: [at-most-once(metrics)]
  - name: a redelivery is not flagged
    source: docs/components/queues.md
    file: models/messaging/queue/machine/dispatch.ts
    scenario: scenarios/messaging/queue-hunt.yaml
    find: "item.redelivered = true;"
    replace: "item.redelivered = false;"
    foundBy: [duplicates-flagged(orders)]
  - name: a FIFO group is restored in reverse order
    source: docs/components/queues.md
    file: models/messaging/queue/machine/snapshot.ts
    scenario: scenarios/messaging/queue-hunt.yaml
    find: "    for (const each of saved.consumers)"
    replace: "    for (const { blocked } of groups.values()) blocked.reverse().forEach((it, i) => { it.place = i; });\n    for (const each of saved.consumers)"
    foundBy: [in-order(orders), at-least-once(orders), duplicates-flagged(orders)]
