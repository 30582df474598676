about: "Sagas: each saga completes all of its steps or none, money is conserved, and nothing is oversold."
mutants:
  - name: "a compensation is not idempotent"
    source: 'Helland, "Idempotence is not a medical condition", ACM Queue 10(4), 2012'
    file: models/transactions/participants.ts
    find: "return known.status === 'void' ? { result: DONE }"
    replace: "return known.amount < 0 ? { result: DONE }"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders), money-conserved(ledger), never-oversold(stock)]
  - name: "a repeated step of a saga takes effect again"
    source: 'Helland, "Idempotence is not a medical condition", ACM Queue 10(4), 2012'
    file: models/transactions/participants.ts
    find: ">= ctx.params.idempotencyKeyTtl"
    replace: ">= 0"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders), money-conserved(ledger)]
  - name: "a step that arrives after its compensation takes effect"
    source: 'Apache Seata, TCC mode: empty rollback and suspension'
    file: models/transactions/participants.ts
    find: "return { result: DONE, change: { step: fresh } };"
    replace: "return { result: DONE };"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders), money-conserved(ledger)]
  - name: a step without a response is not compensated
    source: 'Garcia-Molina and Salem, "Sagas", SIGMOD 1987'
    file: models/transactions/saga/flow.ts
    find: "result.kind === 'silent' ? step : step - 1"
    replace: "step - 1"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders), money-conserved(ledger)]
  - name: "the orchestrator gives up on a step that cannot be undone"
    source: 'Richardson, "Microservices Patterns", 2018, §4.3'
    file: models/transactions/saga/drive.ts
    find: "isUndoable(saga) ? ctx"
    replace: "saga.action === 'do' ? ctx"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders)]
  - name: "a saga is compensated when a step after its pivot is refused"
    source: 'Richardson, "Microservices Patterns", 2018, §4.3'
    file: models/transactions/saga/flow.ts
    find: "step <= pivot"
    replace: "step <= pivot + 1"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders)]
  - name: "the orchestrator does not resume compensations after a crash"
    source: 'Garcia-Molina and Salem, "Sagas", SIGMOD 1987'
    file: models/transactions/saga/drive.ts
    find: "if (saga.action === 'none') continue;"
    replace: "if (saga.action === 'none' || saga.action === 'undo') continue;"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders)]
  - name: "the orchestrator acts before its log is synced"
    source: 'Garcia-Molina and Salem, "Sagas", SIGMOD 1987'
    file: models/transactions/saga/drive.ts
    find: "whenDurable(state.journal, ctx, { kind: 'saved', saga })"
    replace: "ctx.after(0, { kind: 'saved', saga })"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders), money-conserved(ledger), never-oversold(stock)]
  - name: "a participant forgets its outbox in a crash"
    source: 'Richardson, "Microservices Patterns", 2018, §3.3.7'
    file: models/transactions/participants/storage.ts
    find: "for (const event of state.outbox.values()) ctx.after(0, { kind: 'publish', event });"
    replace: ""
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders)]
  - name: "a confirmed reservation still expires"
    source: 'Pardon and Pautasso, "Atomic distributed transactions: a RESTful design", WWW 2014'
    file: models/transactions/participants.ts
    find: "{ ...known, status: 'held' }"
    replace: "known"
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [every-saga-ends(orders), never-oversold(stock)]
  - name: an idempotency key with another amount gets the first response
    source: 'IETF draft, "The Idempotency-Key HTTP Header Field"'
    file: models/transactions/saga.ts
    find: "known.amount !== amount || "
    replace: ""
    scenario: scenarios/transactions/saga-hunt.yaml
    foundBy: [money-conserved(ledger)]
