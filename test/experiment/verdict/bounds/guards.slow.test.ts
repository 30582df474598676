/** The simulator's guards reject no work. A run that reaches one fails only for what it has already shown. */
import { describe, expect, test } from 'vitest';
import { decided } from '../../../support/advice.js';
import { effort } from '../../../support/effort.js';

const service = (steps: string, clients: string, expected: string, more = '') => `
nodes: { api: { model: service, params: { cores: 2, operations: [ ${steps} ] } } }
clients: { users: { target: api, ${clients} } }
expect: [ ${expected} ]
${more}`;

async function outcomeOf(text: string) {
  const { verdict, reasons, expectations } = await decided(text);
  return [verdict, reasons[0]?.kind, ...expectations.map((each) => each.verdict)];
}

describe('12,000 open requests', () => {
  const BATCH = 'arrivals: constant(12000/s), maxOperations: 12000';
  const ONCE = 'duration: 5s\nruns: 1\ncontinue: false';

  test('are all served, unless the file states a limit', async () => {
    const withLimit = (limit: string) => service('wait 2s', BATCH + limit, 'error-rate(users) < 1%', ONCE);
    expect((await decided(withLimit(''))).verdict).toBe('pass');
    expect((await decided(withLimit(', maxInFlight: 10000'))).verdict).toBe('fail');
  });
});

describe.each(['true', 'false'])('a run that a guard stops (history: %s)', (history) => {
  const CLIENTS = `arrivals: poisson(100/s), timeout: 1h, history: ${history}`;
  const STOPPED = 'duration: 1h\nmaxEvents: 10000';

  test('neither passes a bound, nor fails it because of unfinished work', async () => {
    const bounds = [
      'availability(users) > 99%',
      'p99(users) < 11s',
      'max(users) < 11s',
      'error-rate(users) < 1% in every 5s',
      'throughput(users) > 90/s',
      'p90(api.threads.wait) < 1s',
    ];
    expect(await outcomeOf(service('wait 10s', CLIENTS, bounds.join(', '), STOPPED))).toEqual([
      'inconclusive',
      'guard',
      ...bounds.map(() => 'inconclusive'),
    ]);
  });

  test.each(['p99.9(users) < 1s', 'mean(users) < 10ms', 'p90(users) < 1s in every 5s'])(
    'fails %s if the unfinished work is already too old',
    async (bound) => {
      expect(await outcomeOf(service('wait 10min', CLIENTS, bound, STOPPED))).toEqual([
        'fail',
        'expectation',
        'fail',
      ]);
    },
  );

  test('fails for an outage only if the rest of the run cannot make up for it', async () => {
    const outage = `${STOPPED}\nfaults: [ { at: 1s, for: 10s, crash: api } ]`;
    const bounds = 'availability(users) > 99.9%, availability(users) > 99%';
    expect(await outcomeOf(service('wait 1ms', CLIENTS, bounds, outage))).toEqual([
      'fail',
      'expectation',
      'fail',
      'inconclusive',
    ]);
  });

  test.each([
    ['compute 30ms', 'fail', 'growing backlog'],
    ['compute 15ms', 'inconclusive', 'guard'],
  ])('in its warm-up fails only under an overload: %s', async (steps, ...wanted) => {
    const text = service(steps, CLIENTS, 'availability(users) > 99%', `${STOPPED}\nwarmUp: 10min`);
    expect(await outcomeOf(text)).toEqual([...wanted, 'inconclusive']);
  });
});

test.each([
  [
    'a window that has not ended',
    'poisson(20/s)',
    'availability(users) > 90% in every 60s',
    'at: 1s, for: 3s',
    500,
  ],
  [
    'the quiet start of a ramp',
    '"ramp(5/s, 200/s, 120s)"',
    'availability(users) > 99%',
    'at: 1s, for: 6s',
    500,
  ],
  ['one batch', '"every(1min, batch=200)"', 'utilisation(api.cores) < 5%', 'at: 90s, for: 40s', 700],
])('a stopped run does not fail for %s', async (_, arrivals, bound, when, maxEvents) => {
  const more = `duration: 150s\ncontinue: false\nmaxEvents: ${maxEvents}\nfaults: [ { ${when}, crash: api } ]`;
  expect(await outcomeOf(service('compute 5ms', `arrivals: ${arrivals}`, bound, more))).toEqual([
    'inconclusive',
    'guard',
    'inconclusive',
  ]);
});

test('a guard that only the continued run reaches prevents a pass', async () => {
  const withGuard = (maxEvents: number) => `
duration: 10s
maxEvents: ${maxEvents}
nodes: { api: { model: service, params: { operations: [ wait 1ms ] } } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
  cron: { target: api, arrivals: "every(1min, batch=5000)" }
expect: [ p50(users) < 1s ]`;
  expect((await outcomeOf(withGuard(20_000))).slice(0, 2)).toEqual(['inconclusive', 'guard']);
  expect((await decided(withGuard(1e6))).verdict).toBe('pass');
});

test.runIf(effort(false, true))(
  'two million open requests stop the run, and the guard is named',
  async () => {
    const text = service('wait 100s', 'arrivals: poisson(20k/s)', 'error-rate(users) < 1%', 'duration: 5min');
    expect(await decided(text)).toMatchObject({
      verdict: 'inconclusive',
      reasons: [{ kind: 'guard', why: expect.stringContaining('guard of 1,000,000') }, {}],
    });
  },
);
