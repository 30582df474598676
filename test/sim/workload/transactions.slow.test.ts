/** Client transactions: requests, restarts, metrics, expectations and errors. */
import { describe, expect, test } from 'vitest';
import { checkTransactionHistory } from '../../../src/analysis/check/transactions/from-text.js';
import { readHistory } from '../../../src/analysis/history/read-history.js';
import { historyJsonl } from '../../../src/analysis/history/record-history.js';
import { statsOf } from '../../../src/analysis/metrics/metrics.js';
import {
  type Context,
  defineModel,
  type ModelTypes,
  type Request,
  runBuffered,
} from '../../../src/model/index.js';
import { printScenario } from '../../../src/scenario/print.js';
import { TRANSACTIONS } from '../../../src/sim/workload/transaction-kinds/index.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { MS, valuesOf } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';

const store = (isolation: string, transactions: string, expectations = '') => `
duration: 1s
nodes: { db: { model: transactions/store, params: { isolation: ${isolation}, roundTrip: exponential(2ms) } } }
clients: { app: { target: db, count: 4, arrivals: closed(think=5ms), keys: uniform(5), transactions: { ${transactions} }, restarts: 2 } }
expect: [${expectations}]`;

/** Runs one transaction against a model that calls `respond` for each attempt. */
function scripted(
  policy: string,
  respond: (request: Request, ctx: Pick<Context<ModelTypes>, 'ok' | 'no' | 'abort'>, nth: number) => void,
  expectations = '',
) {
  const own = defineModel({
    name: 'own',
    about: '',
    source: '',
    leavesOut: '',
    params: {},
    init: () => ({ count: 0 }),
    on: { request: (state, request, ctx) => respond(request, ctx, ++state.count) },
  });
  const text = `
duration: 1s
nodes: { db: { model: own } }
network: { latency: 1ms }
clients: { app: { target: db, arrivals: constant(10/s), maxOperations: 1, transactions: { t: exactly(r(1), append(1)) }, ${policy} } }
expect: [${expectations}]`;
  const run = evaluated(text, {}, new Map([['own', own]]));
  return {
    ...run,
    history: run.record.clients[0]!.operations,
    counts: statsOf(run.metrics, 'app', 't', 'always'),
  };
}

describe('restarts', () => {
  const thirdCommits: Parameters<typeof scripted>[1] = (request, ctx, nth) =>
    nth < 3
      ? ctx.abort(request, 'conflict', nth === 1 ? 'deadlock' : 'aborted')
      : ctx.ok(request, runBuffered(request, () => null)!.results);

  test.each([true, false])(
    'count as one operation whose latency includes all attempts (history: %s)',
    (history) => {
      const expectations = 'max(app.t) < 1s, aborted(app) < 50%, deadlocks(app) < 50%';
      const { counts, evaluations } = scripted(
        `restarts: 2, backoff: constant(10ms), history: ${history}`,
        thirdCommits,
        expectations,
      );
      expect(counts).toMatchObject({ ok: 1, fail: 0, no: 0 });
      expect(evaluations.map(({ value }) => value)).toEqual([26 * MS, 2 / 3, 1 / 3]);
    },
  );

  test('write new values', () => {
    const { history } = scripted('restarts: 2', thirdCommits);
    expect(history.map(({ outcome, input }) => `${outcome} ${input}`)).toEqual([
      'fail r,1,,append,1,1',
      'fail r,1,,append,1,2',
      'ok r,1,,append,1,3',
    ]);
  });

  test.each(['restarts: 1', 'restarts: unlimited, backoff: constant(10ms), deadline: 20ms'])(
    'end in a failure when they are exhausted: %s',
    (policy) => {
      expect(scripted(policy, thirdCommits).counts).toMatchObject({ ok: 0, no: 0, fail: 1, aborted: 2 });
    },
  );

  test('do not happen after a rejection, or after an attempt that may have committed', () => {
    expect(scripted('restarts: 2', (request, ctx) => ctx.no(request, 'sold out')).counts).toMatchObject({
      no: 1,
      aborted: 0,
    });
    const { history } = scripted('restarts: 2, attempts: 2, timeout: 10ms', (request, ctx, nth) =>
      nth > 1 ? ctx.abort(request, 'conflict') : undefined,
    );
    expect(history.map(({ outcome }) => outcome)).toEqual(['info']);
  });
});

test.each([
  ['read-committed', 't: list-append', 'read-committed(app)', 'snapshot-isolation(app)'],
  ['read-committed', 't: read-modify-write(1)', 'shows(app.lost-update)', 'shows(app.write-skew)'],
  ['snapshot-isolation', 't: read-modify-write', 'snapshot-isolation(app)', 'serializable(app)'],
  ['snapshot-isolation', 't: list-append', 'never-shows(app.G-single)', 'never-shows(app.write-skew)'],
  ['snapshot-isolation', 't: read-modify-write(forUpdate=true)', 'serializable(app)', 'shows(app.G2-item)'],
  ['two-phase-locking', 't: registers, u: read-only', 'strict-serializable(app)', 'deadlocks(app) <= 0%'],
])('%s with %s passes %s, and fails %s', (isolation, transactions, kept, broken) => {
  expect(evaluated(store(isolation, transactions, `${kept}, ${broken}`)).verdicts).toEqual(['pass', 'fail']);
});

test.each([
  ['read-committed', 't: transfer, a: audit', 'money-conserved', /a total of/],
  ['snapshot-isolation', 't: transfer, u: transfer(by=add), a: audit', 'money-conserved', /^pass/],
  ['two-phase-locking', 'a: audit', 'money-conserved', /nothing was checked/],
  ['read-committed', 't: reserve(20)', 'never-oversold', /has a stock of 20/],
  ['read-committed', 't: reserve(20, by=add)', 'never-oversold', /^pass 100 /],
  ['read-committed', 't: reserve(20, by=for-update)', 'never-oversold', /^pass 100 /],
  ['snapshot-isolation', 't: reserve(3, rows=8)', 'never-oversold', /has a stock of 3/],
])('%s with %s: %s', (isolation, transactions, expectation, expected) => {
  const { verdict, observed, reason } = evaluated(store(isolation, transactions, `${expectation}(db)`))
    .evaluations[0]!;
  expect(reason ?? `${verdict} ${observed}`).toMatch(expected);
});

test.each(['null', '[["r",1,null]]', '[["r",1,null],["append",1,[1]]]', '[["r",1,7],["append",1,1]]'])(
  'the response %s is malformed',
  (response) => {
    const { evaluations } = scripted(
      '',
      (request, ctx) => ctx.ok(request, JSON.parse(response)),
      'serializable(app), shows(app.G0)',
    );
    for (const each of evaluations)
      expect(each).toMatchObject({ verdict: 'fail', observed: 'a malformed response' });
  },
);

test('client groups share keys and write unique values, so their exported history can be checked', () => {
  const text = store('snapshot-isolation', 't: list-append, u: list-append(forUpdate=true)').replace(
    /app: (.*) }\n/,
    'app: $1, more: $1 }\n',
  );
  const { record } = evaluated(text);
  const values = record.clients.flatMap(({ operations }) =>
    operations.flatMap(({ output }) => (output ?? []) as unknown[][]),
  );
  expect(Math.max(...values.map(([, key]) => key as number))).toBeGreaterThan(5);
  expect(
    checkTransactionHistory(readHistory(historyJsonl(record)), {
      model: 'list-append',
      levels: ['snapshot-isolation'],
    }),
  ).toMatchObject({ result: { verdict: 'pass' } });
});

test.each(TRANSACTIONS)(
  '$example commits with a single key, and is printed as it was read',
  ({ example }) => {
    const text = store('optimistic', `t: ${example}, u: audit, v: audit`, 'throughput(app.t) > 0/s');
    const { scenario, verdicts } = evaluated(text, { duration: '200ms', 'clients.app.keys': 'uniform(1)' });
    expect(verdicts).toEqual(['pass']);
    expect(parsed(printScenario(scenario, models))).toMatchObject({ scenario: valuesOf(scenario) });
  },
);

test.each([
  ['t: tranfser', '', 'did you mean transfer?'],
  ['t: reserve', '', 'missing: stock'],
  ['t: read-modify-write(1, 2)', '', 'no more writes than reads'],
  ['t: exactly(read(1))', '', 'as in r(1)'],
  ['t: list-append, u: transfer', '', 'both transactions use the keys of db'],
  ['t: transfer', 'serializable(app)', 't operates on numbers'],
  ['t: transfer', 'money-conserved(db)', 'send the transaction audit'],
  ['t: increment, a: audit', 'money-conserved(db)', 't also writes'],
  ['t: registers', 'linearizable(app)', 'use strict-serializable(app)'],
  ['t: registers', 'shows(app.lost-updates)', 'did you mean lost-update?'],
])('%s %s is refused: %s', (transactions, expectation, message) => {
  expect(JSON.stringify(parsed(store('optimistic', transactions, expectation)))).toContain(message);
});

test('isolation is not checked if there are writes outside transactions', () => {
  const read = parsed(store('optimistic', 't: registers', 'serializable(app)'), {
    'clients.app.operations': '{ t: 50%, write: 50% }',
  });
  expect(JSON.stringify(read)).toContain('app sends write');
});
