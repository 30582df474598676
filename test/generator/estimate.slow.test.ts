/** `estimate` must find the planted bottleneck and capacity of random systems. Nothing is simulated. */
import { expect, test } from 'vitest';
import { bottleneckOf } from './estimated.js';
import { bottlenecks, type System, systemOf } from './systems.js';

const SYSTEMS = 300;

function missOf(
  { title, scenario, capacity, unbatchedCapacity, bottleneck }: System,
  settings = {},
): string[] {
  const found = bottleneckOf(scenario, settings);
  const planted = `${bottleneck.group} ${bottleneck.resource}`;
  return found.named === planted &&
    found.capacity > 0.99 * unbatchedCapacity &&
    found.capacity < 1.01 * capacity
    ? []
    : [`${title}: ${found.capacity.toFixed(1)}/s by ${found.named}; planted: ${capacity}/s by ${planted}`];
}

test(`estimate names the bottleneck of ${SYSTEMS} systems, and is within 1 % of their capacity with or without batches`, () => {
  expect(Array.from({ length: SYSTEMS }, (_, number) => missOf(systemOf(number))).flat()).toEqual([]);
});

test('estimate no longer names the planted bottleneck when that is enlarged', () => {
  const system = systemOf(bottlenecks.findIndex(({ name }) => name === 'cores'));
  const { group } = system.bottleneck;
  expect(bottleneckOf(system.scenario).named).toBe(`${group} cores`);
  const larger = bottleneckOf(system.scenario, { [`nodes.${group}.params.cores`]: '1000' });
  expect(larger.named).not.toBe(`${group} cores`);
  expect(larger.capacity).toBeGreaterThan(1.9 * system.capacity);
});
