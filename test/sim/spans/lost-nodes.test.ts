/** The timeline describes an outage, a failover and a slow node as clients and nodes experience them. */
import { expect, test } from 'vitest';
import { followed, service, station } from './followed.js';

const textOf = ({ timeline }: ReturnType<typeof followed>, kind: string) =>
  timeline.find((event) => event.kind === kind)?.text;

/** The fault begins while a request is on its way, or while the callee works on one. */
test.each(['5000.5ms', '5005ms'])('callers of a lost node see only timeouts (outage at %s)', (at) => {
  const failure = (kind: string) =>
    textOf(
      followed({ a: service(['wait 10ms']) }, { timeout: '500ms' }, { faults: [{ at, [kind]: 'a' }] }),
      'failed',
    );
  expect(failure('outage')).toMatch(/fail: timeout \(users → a\)\.$/);
  expect(failure('crash')).toMatch(/connection refused/);
});

function failover(outage: string) {
  const check = { check: 'connect', checkInterval: '200ms', checkTimeout: '100ms' };
  const nodes = {
    a: { model: 'traffic/load-balancer', params: { upstream: ['near', 'far'], timeout: '200ms', ...check } },
    near: service(['wait 1ms']),
    far: service(['wait 50ms']),
  };
  const rest = { faults: [{ at: '3s', outage }] };
  return followed(nodes, { arrivals: 'constant(40/s)', timeout: '1s' }, rest).timeline.at(-1)!;
}

test('failing health checks and a stable higher latency do not mean that clients have not recovered', () => {
  const { kind, text, time_s } = failover('near');
  expect(kind).toBe('recovered');
  expect(text).toMatch(/succeed again.* latency stays higher.* a → near/);
  expect(text).toMatch(/succeed again, [\d.]+ m?s into the fault, which is still in effect\./);
  expect(time_s).toBeLessThan(5);
  expect(failover('a').kind).toBe('not recovered');
});

test('the saturation of one node names that node', () => {
  const system = followed(
    { a: station({ servers: 1, service: '10ms' }, { count: 3 }) },
    { arrivals: 'constant(60/s)', balance: 'round-robin' },
    { faults: [{ at: '3s', slow: 'a/2', by: 10 }] },
  );
  expect(textOf(system, 'full')).toContain('on a/2');
});
