/** Every family takes part in the generator, and each part saturates at the load that it states. */
import { expect, test } from 'vitest';
import { effort } from '../support/effort.js';
import { metered } from '../support/metered.js';
import { bottlenecks, registered, systemOf } from './systems.js';

test.each([...registered])('the family %s has parts, or says why it has none', (family, parts) => {
  const { length } = parts === undefined ? [] : 'noneBecause' in parts ? parts.noneBecause : parts;
  expect(length, `write test/models/${family}/parts.ts; see test/generator/part.ts`).toBeGreaterThan(0);
});

const systems = Array.from({ length: effort(bottlenecks.length, 100) }, (_, number) => systemOf(number, 0.8));
// Only some consumers use transactions, so the sample may have no such bottleneck.
const consumer = bottlenecks.findIndex(({ name }) => name === 'consumer');
const consumers = Array.from({ length: 10 }, (_, i) => systemOf(consumer + i * bottlenecks.length, 0.8));
systems.push(consumers.find(({ scenario }) => JSON.stringify(scenario).includes('in-transaction'))!);

test.each(systems.map((system) => [system.title, system] as const))(
  'at 80 percent of the capacity, the bottleneck is that busy and the rest at most half as busy: %s',
  (_, { scenario, bottleneck }) => {
    const { [`${bottleneck.group} ${bottleneck.resource}`]: planted, ...others } = metered(
      JSON.stringify(scenario),
    );
    expect(planted?.utilisation).toBeGreaterThan(0.78);
    expect(planted?.utilisation).toBeLessThan(0.82);
    expect(Object.entries(others).filter(([, { utilisation = 0 }]) => utilisation > 0.42)).toEqual([]);
  },
);
