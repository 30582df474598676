/** Growing backlogs and bottlenecks are found at any resource, here at one that a user's model reports with a meter. */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../../../models/index.js';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { type AnyModel, type Context, delay } from '../../../../src/model/index.js';
import { decided } from '../../../support/decided.js';

type State = { waiting: number; isBusy: boolean };
// biome-ignore lint/suspicious/noExplicitAny: a model written as in JavaScript
type Ctx = Context<any>;

const SPOOL = { name: 'spool' };

function next(state: State, ctx: Ctx): void {
  if (!state.isBusy && state.waiting > 0) {
    state.waiting--;
    state.isBusy = true;
    ctx.after((ctx.params as { print: () => number }).print(), { kind: 'printed' });
  }
  ctx.meter(SPOOL).queued(state.waiting);
}

/** Acknowledges each job immediately, then prints the jobs one at a time. */
const printer: AnyModel = {
  name: 'printer',
  about: '',
  source: '',
  leavesOut: '',
  params: { print: delay('100ms', 'time for a job') },
  init: (): State => ({ waiting: 0, isBusy: false }),
  on: {
    request(state: State, request, ctx: Ctx) {
      state.waiting++;
      ctx.meter(SPOOL).offered();
      ctx.ok(request, null);
      next(state, ctx);
    },
    printed(state: State, _, ctx: Ctx) {
      state.isBusy = false;
      ctx.meter(SPOOL).completed();
      next(state, ctx);
    },
  },
};
const models = new Map([...builtinModels, printer].map((model) => [model.name, model]));

function scenarioOf(arrivals: string, more = '', lp = '{ model: printer }') {
  const text = `
duration: 60s
nodes: { lp: ${lp}, spare: { model: service } }
clients: { app: { target: lp, arrivals: '${arrivals}', operations: { job: 100% } } }
expect: [ p50(app) < 1s ]
${more}`;
  const parsed = parseScenario(text, { file: 'a.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const resultOf = (arrivals: string, more = '', runs = 1) => decided(scenarioOf(arrivals, more), runs, models);
const OVERLOADED = { verdict: 'fail', reasons: [{ kind: 'growing backlog', backlog: { group: 'lp' } }] };

test.each([
  ['5000', 5000],
  ['unlimited', undefined],
])('an overloaded queue with the limit %s fails, and the reason has the limit', (limit, queueLimit) => {
  const lp = `{ model: service, params: { threads: 1, queueLimit: ${limit}, operations: { job: [wait 100ms] } } }`;
  const { verdict, reasons } = decided(scenarioOf('constant(15/s)', '', lp), 1);
  expect(verdict).toBe('fail');
  const { backlog } = reasons.find((reason) => reason.kind === 'growing backlog')!;
  expect([backlog.group, backlog.queueLimit]).toEqual(['lp', queueLimit]);
});

describe('a resource that completes 10 jobs a second', () => {
  test('fails at 15 jobs a second although every expectation passes, and reports the growth', () => {
    const { verdict, reasons, expectations } = resultOf('constant(15/s)');
    expect([verdict, expectations[0]!.verdict]).toEqual(['fail', 'pass']);
    expect(reasons).toMatchObject([
      {
        kind: 'growing backlog',
        backlog: { group: 'lp', resource: 'spool', growth_per_s: expect.closeTo(5, 1) },
      },
    ]);
  });

  test('is listed with its mean queue length', () => {
    const scenario = scenarioOf('constant(15/s)');
    const experiment = createExperiment(scenario, models, { seeds: ['1'], version: 'test', file: 'a.yaml' });
    experiment.add(runOne(scenario, models, '1'));
    // The queue grows from 0 to 300.
    expect(experiment.conclude().result.resources).toMatchObject([
      { group: 'lp', resource: 'spool', utilisation: null, queue: expect.closeTo(150, -1) },
    ]);
  });

  test('fails under an overload of 2 %', () => {
    expect(resultOf('constant(10.2/s)').verdict).toBe('fail');
  });

  test('fails even if an unrelated fault ends just before the run does', () => {
    expect(resultOf('constant(15/s)', 'faults: [{ at: 50s, for: 8s, crash: spare }]').verdict).toBe('fail');
  });

  test.each(['constant(9.9/s)', 'poisson(8/s)', 'poisson(9.7/s)'])('passes under %s', (arrivals) => {
    expect(resultOf(arrivals, '', 5)).toMatchObject({ verdict: 'pass', reasons: [] });
  });

  test.each([1, 2, 3])(
    'is inconclusive under poisson(10/s) with seed %d, because its queue wanders',
    (seed) => {
      expect(resultOf('poisson(10/s)', `effort: 0.01\nseed: ${100 * seed}`).reasons).toMatchObject([
        { kind: 'wandering queue', group: 'lp', resource: 'spool' },
      ]);
    },
  );

  test('passes a peak that is still draining at the end', () => {
    expect(resultOf('profile(0s: 30/s, 10s: 30/s, 11s: 8/s)').verdict).toBe('pass');
  });

  test.each([
    ['a rising load', 'profile(0s: 15/s, 60s: 20/s)', ''],
    ['a repeated fault', 'constant(15/s)', 'faults: [{ at: 1s, for: 1s, every: 5s, crash: spare }]'],
    [
      'a repeated fault with an overload of 3 %',
      'constant(10.3/s)',
      'faults: [{ at: 1s, for: 1s, every: 5s, crash: spare }]',
    ],
    ['the last third of a rising load', 'profile(0s: 2/s, 60s: 14/s)', ''],
    ['a late permanent fault', 'constant(8/s)', 'faults: [{ at: 50s, clock: lp, drift: -40% }]'],
  ])('fails if it falls behind during %s', (_, arrivals, more) => {
    expect(resultOf(arrivals, more)).toMatchObject(OVERLOADED);
  });

  describe.each([
    ['a late peak', '0s: 5/s, 20s: 5/s, 21s: 12/s, 47s: 12/s, 48s'],
    ['an early peak', '0s: 5/s, 15s: 5/s, 16s: 40/s, 20s: 40/s, 21s'],
  ])('after %s', (_, peak) => {
    const verdictAt = (rate: string) => resultOf(`profile(${peak}: ${rate})`).verdict;

    test('passes if the backlog drains, and fails under a slight overload', () => {
      expect([verdictAt('7/s'), verdictAt('10.5/s')]).toEqual(['pass', 'fail']);
    });

    test('does not pass at exactly its capacity', () => {
      expect(resultOf(`profile(${peak}: 10/s)`, 'effort: 0.1').verdict).toBe('inconclusive');
    });
  });

  test('passes a rising load that it keeps up with', () => {
    expect(resultOf('profile(0s: 2/s, 60s: 9/s)').verdict).toBe('pass');
  });
});

describe('daily traffic at a resource that completes 10 jobs a second', () => {
  const overDays = (mean: number, day: string) => resultOf(`daily(${mean}/s, peak=3, day=${day})`, '', 2);

  test('a backlog that builds up at the peak and drains afterwards passes', () => {
    for (const day of ['60s', '30s', '12s']) expect(overDays(5, day)).toHaveProperty('verdict', 'pass');
    expect(overDays(9, '12s').verdict).toBe('pass');
  });

  test.each(['12s', '60s'])(
    'a mean above the capacity fails, although the backlog shrinks every %s',
    (day) => {
      expect(overDays(16, day)).toMatchObject(OVERLOADED);
    },
  );

  test('a minute of a real day stands for its peak, which is an overload', () => {
    expect(overDays(5, '24h')).toMatchObject(OVERLOADED);
  });
});
