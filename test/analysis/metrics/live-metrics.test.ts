import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { emptyMetrics } from '../../../src/analysis/metrics/metrics.js';
import { createStreams } from '../../../src/kernel/random.js';

test.each([59_000, 61_000])('live metrics equal those computed from a history that ends at %d', (end) => {
  const options = { duration: 59_500, warmUp: 2500, faults: [{ from: 20_100, to: 23_400 }] };
  const fromHistory = createMetrics(options);
  const metrics = emptyMetrics(options);
  let now = 0;
  const live = new LiveMetrics(metrics, 'app', (from) => now >= 20_100 && from <= 23_400);
  const draw = createStreams('1').named('operations');
  for (; now < end; now += 2) {
    const invokedAt = Math.max(0, now - Math.floor(draw() * 300));
    const f = draw() < 0.7 ? 'read' : 'write';
    const operation = { f, outcome: draw() < 0.9 ? 'ok' : 'fail', invokedAt, completedAt: now } as const;
    fromHistory.record('app', operation);
    if (operation.outcome === 'ok') live.ok(f, invokedAt, now);
    else live.other(operation, now);
  }
  const isSame = () => isDeepStrictEqual(metrics.clients, fromHistory.metrics.clients);
  // Negative control: if the run ends before its duration, the last batch is missing until the flush.
  expect(isSame()).toBe(end > options.duration);
  live.flush();
  expect(isSame()).toBe(true);
});
