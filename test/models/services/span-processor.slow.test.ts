/**
 * Replays our measurements of OpenTelemetry JS 2.12.2 with the OTLP exporter 0.223.3 (December 2026) on the scenario
 * `span-processor`. Each row is one real run that ended with a flush. The tolerance for counts is 15 %.
 */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { type Settings, textOf } from '../../support/small-scenario.js';

function replay(rate: number, seconds: number, settings: Settings) {
  const { metrics } = evaluated(textOf('services/span-processor.yaml'), {
    duration: `${seconds + 15}s`,
    warmUp: '0s',
    'clients.spans.arrivals': `constant(${rate}/s)`,
    'clients.spans.until': `${seconds}s`,
    ...settings,
  });
  const { outside, during } = metrics.clients.get('spans')!.get('export')!;
  return { arrived: outside.ok + during.ok, lost: outside.fail + during.fail };
}

const outage = (seconds: number, more = '') => ({
  faults: `[ { at: 0s, for: ${seconds}s, fail: collector${more} } ]`,
});
const THROTTLED = outage(14, ', as: throttled, retryAfter: 30s');

test.each([
  ['F1', 11_776, 'arrived', 1000, 20, { faults: '[]', 'nodes.collector.params.operations': '[ wait 1s ]' }],
  ['F2', 0, 'lost', 10, 30, outage(12)],
  ['F2', 51, 'lost', 10, 30, outage(15)],
  ['F3', 442, 'lost', 10, 70, outage(60)],
  ['F4', 6656, 'lost', 500, 25, THROTTLED],
] as const)('row %s: %i spans %s', (_, measured, outcome, rate, seconds, settings) => {
  expect(Math.abs(replay(rate, seconds, settings)[outcome] - measured)).toBeLessThanOrEqual(0.15 * measured);
});

test('the control: an exporter that waits as long as the server asks loses nothing at a low rate', () => {
  expect(replay(10, 30, THROTTLED).lost).toBeGreaterThan(0);
  expect(replay(10, 30, { ...THROTTLED, 'nodes.sdk.calls.collector.deadline': '1min' }).lost).toBe(0);
});

test('with restartWait, the second export begins 5 s after the first has failed, and outlasts an outage of 24 s', () => {
  const plain = { 'nodes.sdk.params.operations': '[ "batch(size=512, wait=5s)": [ call collector ] ]' };
  expect(replay(10, 30, outage(24)).lost).toBeLessThan(55);
  expect(replay(10, 30, { ...outage(24), ...plain }).lost).toBeGreaterThan(110);
});
