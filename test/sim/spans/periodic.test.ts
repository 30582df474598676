/** The timeline does not attribute a periodic disturbance to a fault, and dates the impact by the arrival of requests. */
import { expect, test } from 'vitest';
import { impactOf } from '../../../reports/charts/focus.js';
import type { Result } from '../../../src/analysis/results/result.js';
import { followed, service, users } from './followed.js';

/** A report occupies the only core from 9 s to 10 s, and again every 10 s. */
function withReports(fault: object, report = '1s') {
  const db = { model: 'database', params: { cores: 1, service: { report, other: '2ms' } } };
  const clients = {
    users: users({ arrivals: 'constant(40/s)', timeout: '30s' }),
    analyst: users({ arrivals: 'closed(think=9s)', operations: { report: '100%' }, timeout: '30s' }),
  };
  const rest = { duration: '45s', operations: { report: 'read' }, clients, faults: [fault] };
  const { timeline } = followed({ a: db }, {}, rest);
  return {
    delays: timeline.filter(({ kind }) => kind === 'delayed'),
    end: timeline.find(({ kind }) => kind.endsWith('recovered')),
  };
}

test.each([
  ['long before a report', 4, '1s'],
  ['just before a report', 7, '1s'],
  ['before reports of random length', 4, 'uniform(0.5s, 2s)'],
])('the system recovers as soon as it has caught up with a pause %s', (_, at, report) => {
  const { delays, end } = withReports({ at: `${at}s`, for: '1s', pause: 'a' }, report);
  expect(end).toMatchObject({ kind: 'recovered', text: expect.stringContaining('Later symptoms') });
  // The 40 waiting queries take 80 ms, and a window has 188 ms.
  expect(end!.time_s).toBeGreaterThan(at + 1);
  expect(end!.time_s).toBeLessThan(at + 1.5);
  expect(delays.map(({ text }) => text.includes('also occurs without the fault'))).toEqual([false, true]);
});

test('negative control: a fault that prolongs a report is blamed for the additional time', () => {
  const { delays, end } = withReports({ at: '8.9s', for: '2s', pause: 'a' });
  expect(delays[0]!.text).not.toContain('also occurs');
  expect(end!.time_s).toBeGreaterThan(11.9);
  expect(end!.time_s).toBeLessThan(12.6);
});

test('the last report of the run is no recovery from a fault that lasts', () => {
  const { delays, end } = withReports({ at: '4s', slow: 'a', by: 1.3 });
  expect([delays.length, end]).toEqual([1, undefined]);
});

test.each([
  ['wait for a paused node', { pause: 'b' }, 'delayed', 6],
  ['time out', { partition: 'isolate(b/1)' }, 'failed', 7],
])('the impact on requests that %s spans their arrivals', (_, fault, kind, firstEnd) => {
  const system = followed(
    { a: service(['call b'], { calls: { b: { timeout: '4s' } } }), b: service(['wait 1ms']) },
    { arrivals: 'constant(50/s)', timeout: '10s' },
    { duration: '12s', faults: [{ at: '3s', for: '3s', ...fault }] },
  );
  const impact = impactOf({ system } as unknown as Result)!;
  expect([impact.kind, impact.time_s, impact.until_s]).toEqual([
    kind,
    expect.closeTo(3, 1),
    expect.closeTo(6, 0),
  ]);
  expect(system.timeline.find((event) => event.kind === kind)!.time_s).toBeCloseTo(firstEnd, 0);
});
