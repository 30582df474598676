/** Bounds on the times of messages do not pass on work that was killed, never started, stalled or observed too briefly. */
import { describe, expect, test } from 'vitest';
import { answerOf } from '../../../../reports/pages/run-answer.js';
import { lostWorkOf } from '../../../../src/experiment/verdict/hazards/lost-work.js';
import { evaluated } from '../../../support/evaluated.js';
import { resultOf } from '../../../support/result-of.js';
import type { Settings } from '../../../support/small-scenario.js';

describe('a scheduled job that feeds a queue', () => {
  /** Six runs, of which each publishes two messages after a second. */
  const CRON = `
duration: 66s
nodes:
  locks: { model: coordination/locks }
  cron:
    model: service
    resources: { limits: { memory: 512Mi } }
    runtime: { memory: { base: 100Mi, perRequest: 10Mi } }
    params: { schedule: { tick: 10s }, operations: { tick: [ wait 1s, repeat 2: [ publish jobs ] ] } }
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ wait 100ms ] } }
expect: [ max(jobs.end-to-end) < 2min ]`;

  function outcomeOf(settings: Settings) {
    const { record, verdicts } = evaluated(CRON, settings);
    const { unfinished = 0 } = record.measures.find(({ key }) => key === 'end-to-end')!;
    return [verdicts[0], unfinished];
  }

  test.each([
    ['a crash ends one run', '{ at: 30.5s, for: 1s, crash: cron }', 'fail', 2],
    ['the scheduler is down for the last three periods', '{ at: 35s, crash: cron }', 'fail', 6],
    ['a crash falls between two runs', '{ at: 33s, for: 1s, crash: cron }', 'pass', 0],
    ['a pause delays a start by most of a period', '{ at: 29s, for: 9s, pause: cron }', 'pass', 0],
    ['nothing fails', '', 'pass', 0],
  ])('counts the messages that were never published if %s', (_, fault, verdict, unfinished) => {
    expect(outcomeOf({ faults: `[${fault}]` })).toEqual([verdict, unfinished]);
  });

  test('fails if it runs out of memory', () => {
    expect(outcomeOf({ 'nodes.cron.runtime.memory.perRequest': '500Mi' })).toEqual(['fail', 6]);
  });

  test('counts the run of the leader, but not the runs that the other nodes leave to it', () => {
    const elected = {
      'nodes.cron.count': '3',
      'nodes.cron.params.operations': '{ tick: [ { "if leader(locks)": [ publish jobs ] } ] }',
    };
    expect(outcomeOf({ ...elected, faults: '[{ at: 55s, crash: cron }]' })).toEqual(['fail', 1]);
    expect(outcomeOf({ ...elected, faults: '[{ at: 29s, for: 2s, fail: cron }]' })).toEqual(['fail', 1]);
    expect(outcomeOf(elected)).toEqual(['pass', 0]);
  });

  test('gets a warning about its losses only if no bound sees them', () => {
    const warnedOf = (bound: string) => {
      const settings = { faults: '[{ at: 30.5s, crash: cron }]', expect: `["${bound}"]` };
      const { scenario, record } = evaluated(CRON, settings);
      return lostWorkOf(scenario, [record]).map(({ fate }) => fate);
    };
    expect(warnedOf('max(jobs.done) < 1s')).toEqual(['had no run', 'failed']);
    expect(warnedOf('max(jobs.end-to-end) < 2min')).toEqual([]);
  });
});

/** An M/D/1 queue with a service time of 120 ms. */
const pipeline = (perS: number, bounds: readonly string[], duration = '150s', fault = '') => `
duration: ${duration}
warmUp: 10s
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker, prefetch: 4 } }
  worker: { model: service, params: { cores: 1, operations: [ compute 120ms ] } }
clients:
  users: { target: jobs, arrivals: poisson(${perS}/s), operations: { job: 100% }, keys: uniform(2) }
faults: [${fault}]
expect: ${JSON.stringify(bounds)}`;

describe('consumers that stop shortly before the end', () => {
  const BOUNDS = [
    'max(jobs.end-to-end) < 15s',
    'p99(jobs.end-to-end) < 15s',
    'max(jobs.done) < 15s',
    'max(jobs.end-to-end) < 15s in every 20s',
    'lag(worker) < 15s',
  ];
  const CRASH = '{ at: 140s, crash: worker }';
  const all = (verdict: string) => BOUNDS.map(() => verdict);
  const run = (fault: string, duration = '150s') => evaluated(pipeline(5, BOUNDS, duration, fault));

  test('leave the bounds open, and the advised duration fails them', () => {
    const { verdicts, evaluations } = run(CRASH);
    expect(verdicts).toEqual(all('inconclusive'));
    for (const { reason } of evaluations) expect(reason).toMatch(/use --set duration=165s$/);
    expect(run(CRASH, '165s').verdicts).toEqual(all('fail'));
  });

  test('are not excused by the long waits of an earlier outage', () => {
    expect(run(`{ at: 30s, for: 12s, pause: worker }, ${CRASH}`).verdicts).toEqual(all('inconclusive'));
  });

  test.each(['', '{ at: 100s, for: 5s, crash: worker }'])(
    'pass if they are alive at the end: %j',
    (fault) => {
      expect(run(fault).verdicts).toEqual(all('pass'));
    },
  );

  test('do not affect a percentile that the waiting messages cannot reach', () => {
    expect(evaluated(pipeline(5, ['p50(jobs.done) < 15s'], '150s', CRASH)).verdicts).toEqual(['pass']);
  });

  test('are inconclusive over several runs, and the answer gives the duration', () => {
    const result = resultOf(pipeline(5, BOUNDS.slice(0, 2), '150s', CRASH), 2);
    const { text, rest } = answerOf({ result, detail: {} });
    expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['inconclusive', 'inconclusive']);
    expect(text).toMatch(/^max\(jobs.end-to-end\) < 15s is inconclusive in 2 of 2 runs/);
    expect(rest).toContain('--set duration=165s');
  });
});

describe('a percentile of the time of messages', () => {
  // At 7.8/s the exponential tail of the M/D/1 queue gives a p99 of 4.3 s. Most runs of 150 s show much less.
  test.each(['end-to-end', 'done'])('does not pass in short runs near saturation: %s', (measure) => {
    const [found] = resultOf(pipeline(7.8, [`p99(jobs.${measure}) < 4.2s`]), 3).expectations;
    expect(found).toMatchObject({ verdict: 'inconclusive', reason: { kind: 'too short' } });
    expect(found!.metric!.value).toBeLessThan(4200);
    expect(found!.metric!.ciHigh ?? Infinity).toBeGreaterThan(4300);
  });

  test('passes in runs of the same length at a low load', () => {
    expect(resultOf(pipeline(4, ['p99(jobs.end-to-end) < 4.2s']), 3).verdict).toBe('pass');
  });
});
