/** Spans of a load balancer attribute handshakes, queueing and retries correctly. The times are calculated by hand. */
import { expect, test } from 'vitest';
import { edgeTo, followed, hopsOf, service } from './followed.js';

const balanced = (params: object, count = 1) => ({
  a: { model: 'traffic/load-balancer', params: { upstream: 'b', ...params } },
  b: service(['wait 200ms'], { count }),
});
const LONG_TIMEOUT = { timeout: '10s' };

test('a handshake takes a round trip and is not counted as a call', () => {
  const seen = followed(balanced({ like: 'nginx@1.22' }));
  expect(hopsOf(seen)).toEqual({
    'work at b': 200,
    'handshake a → b': 2,
    'network a → b': 2,
    'network users → a': 2,
  });
  expect(edgeTo(seen, 'b').rate_per_s).toBe(edgeTo(seen, 'a').rate_per_s);
});

test('three requests for one slot wait 0, 102 and 204 ms', () => {
  const seen = followed(balanced({ maxConnections: 1 }), { maxOperations: 3 });
  expect(hopsOf(seen)).toEqual({
    'work at b': 200,
    'queue at a': 102,
    'network a → b': 2,
    'network users → a': 2,
  });
  expect(seen.nodes[0]!.resources).toContainEqual(expect.objectContaining({ queueMax: 2 }));
});

test.each(['close', 'open'])(
  'the pause before a retry counts as backoff, not as work (connections: %s)',
  (connections) => {
    const nodes = balanced({ like: 'haproxy', connections });
    const down = { faults: [{ at: '0s', for: '1.5s', crash: 'b' }] };
    expect(hopsOf(followed(nodes, { ...LONG_TIMEOUT, maxOperations: 1 }, down))['backoff a → b']).toBe(2000);
    expect(followed(nodes, { timeout: '500ms' }, down).nodes[0]!.times).toMatchObject({
      working_ms: 0,
      abandoned: 0,
    });
  },
);

test('handshakes do not lower the share of retries', () => {
  const nodes = balanced({ connections: 'close', balance: 'first', attempts: 2, check: 'none' }, 2);
  const seen = followed(nodes, LONG_TIMEOUT, { faults: [{ at: '0s', crash: 'b/1' }] });
  expect(edgeTo(seen, 'b')).toMatchObject({ retriesPerCall: 1, attemptsFailed: 0.5 });
});
