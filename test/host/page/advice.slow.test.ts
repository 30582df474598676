/** Tests the search for remedies in the page's engine, without a browser. */
import { setTimeout } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { createLocalRunner } from '../../../src/experiment/local-runner.js';
import { replies } from '../../../src/host/page/engine/replies.js';
import { sendRuns, withEarlierAdvice } from '../../../src/host/page/engine/runs.js';
import { inSteps } from '../../../src/host/page/engine/steps.js';
import type { Reply } from '../../../src/host/page/messages.js';
import { advised, sourceOfText } from '../../support/advice.js';

const HASTY = `duration: 4s
runs: 2
nodes:
  api: { model: service, params: { operations: [ call db ] }, calls: { db: { timeout: 6ms } } }
  db: { model: service, params: { operations: [ wait exponential(5ms) ] } }
clients:
  users: { target: api, arrivals: poisson(50/s), operations: { read: 100% }, timeout: 1s }
expect: [ availability(users) > 90% ]
`;

async function untilRefined(text: string, advice: boolean) {
  const all: Reply[] = [];
  for await (const reply of replies({
    file: 'a.yaml',
    text,
    data: [],
    task: 'runs',
    fromLink: false,
    version: '0',
    advice,
  })) {
    all.push(reply);
    if (reply.kind === 'metrics' && reply.stage === 'refined') break;
  }
  const steps = all.map((each) => (each.kind === 'metrics' ? each.stage : each.kind));
  return {
    all,
    steps: steps.filter((each, i) => i >= steps.indexOf('complete') && each !== steps[i - 1]),
    reports: all.flatMap((each) => (each.kind === 'metrics' && each.stage !== 'partial' ? each.report : [])),
  };
}

test('the verdict precedes the advice, which equals that of run and lasts while more runs fail', async () => {
  const { steps, reports } = await untilRefined(HASTY, true);
  const ofRun = await advised(HASTY);
  const { advice, diagnosis } = ofRun.result;
  expect(steps).toEqual(['complete', 'searching', 'complete', 'progress', 'refined']);
  expect(advice!.length).toBeGreaterThan(0);
  expect(reports.map(({ result }) => result.advice)).toEqual([undefined, advice, advice]);
  expect(reports[2]!.diagram!.failure!.cause).toEqual(diagnosis!.causes[0]);
  const passed = { ...ofRun, result: { ...reports[0]!.result, verdict: 'pass' as const } };
  expect(withEarlierAdvice(passed, ofRun).result.advice).toBeUndefined();
});

test.each([
  ['6ms', 'fail'],
  ['1s', 'pass'],
])(
  'with a timeout of %s, the verdict %s precedes the metrics and agrees with them',
  async (timeout, verdict) => {
    const { all } = await untilRefined(HASTY.replace('6ms', timeout), false);
    const [first, , measured, final, metrics] = all.filter((each) => 'stage' in each);
    expect(measured).toMatchObject({ stage: 'partial', report: { result: { seeds: ['1', '2'] } } });
    expect(first).toMatchObject({ kind: 'answer', stage: 'partial' });
    expect(final).toMatchObject({ kind: 'answer', stage: 'complete', report: { result: { verdict } } });
    expect(metrics).toMatchObject({ kind: 'metrics', report: final!.report });
    expect(metrics!.blocks.filter(({ kind }) => kind === 'answer' || kind === 'check')).toMatchObject(
      final!.blocks,
    );
  },
);

test.each([
  [1, []],
  [2, [1]],
  [10, [1, 2]],
])('with %i runs, charts are marked as provisional after the runs %j', async (runs, expected) => {
  const { all } = await untilRefined(HASTY.replace('runs: 2', `runs: ${runs}`), false);
  const metrics = all.filter((each) => each.kind === 'metrics');
  const partial = metrics.filter(({ stage }) => stage === 'partial');
  expect(partial.map(({ report }) => report.result.seeds.length)).toEqual(expected);
  for (const { stage, charts } of metrics) {
    const marked = charts.map(({ spec }) => JSON.stringify(spec).includes('Provisional result'));
    expect(new Set(marked)).toEqual(new Set([stage === 'partial']));
  }
});

test('there is no search if it is off, or if the scenario passes', async () => {
  expect((await untilRefined(HASTY, false)).steps).not.toContain('searching');
  expect((await untilRefined(HASTY.replace('6ms', '1s'), true)).steps).not.toContain('searching');
});

test.each(['checking', 'searching'])(
  'no run starts after the caller stops reading replies while %s',
  async (kind) => {
    const moved = `${HASTY.replace('6ms', '1s').replace('poisson(50/s)', 'constant(40/s)')}faults: [{ at: 1s, for: 1s, slow: db, by: 2 }]`;
    const source = sourceOfText(kind === 'checking' ? moved : HASTY);
    await source.load();
    const runner = createLocalRunner('0');
    const run = vi.spyOn(await runner.executor(1), 'run');
    let last: Reply | undefined;
    for await (last of inSteps((send) => sendRuns(source, { advice: true }, runner, send)))
      if (last.kind === kind && 'done' in last && last.done === 2) break;
    run.mockClear();
    await setTimeout(10);
    expect(last!.kind).toBe(kind);
    expect(run).not.toHaveBeenCalled();
  },
);

test('an error of the work reaches the reader', async () => {
  await expect(inSteps(() => Promise.reject(new Error('broken'))).next()).rejects.toThrow('broken');
});
