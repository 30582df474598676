/** Amounts of CPU and memory in sweeps and searches. The path decides whether `500m` is CPU or minutes. */
import { expect, test } from 'vitest';
import { numbersIn } from '../../src/experiment/search/cheapest/grid.js';
import { parametersOf } from '../../src/experiment/search/sweep.js';
import { parseValues } from '../../src/scenario/sweep-values.js';
import { parseVary, textOf } from '../../src/scenario/vary.js';

const CPU = 'nodes.api.resources.limits.cpu';
const MEMORY = 'nodes.api.resources.limits.memory';

test.each([
  [CPU, '500m..2:4', ['500m', '1', '1500m', '2']],
  [CPU, '100..300m:3', ['100m', '200m', '300m']],
  [CPU, '1..2:3', ['1', '1500m', '2']],
  [CPU, '100m..2:5log', ['100m', '200m', '400m', '900m', '2']],
  [MEMORY, '128Mi..2Gi:5log', ['128Mi', '256Mi', '512Mi', '1Gi', '2Gi']],
  ['nodes.api.runtime.memory.perRequest', '512Ki..1Mi:3', ['512Ki', '768Ki', '1Mi']],
  ['nodes.api.resources.limits', '{ cpu: 500m..1:2 }', ['{ cpu: 500m }', '{ cpu: 1 }']],
])('%s=%s has round values', (path, text, value) => {
  expect(parseValues(text, path)).toEqual({ ok: true, value });
});

test('an amount with a wrong unit is an error with a hint', () => {
  expect(parseValues('128m..512m:3', MEMORY)).toMatchObject({
    problem: { hint: expect.stringContaining('128Mi') },
  });
  expect(parseValues('100ms..2:3', CPU).ok).toBe(false);
});

test('axes are in cores and MiB, and only at the paths of amounts', () => {
  const axisOf = (path: string, ...values: string[]) => {
    const [{ unit, values: read }] = parametersOf([{ path, values }]) as [
      ReturnType<typeof parametersOf>[number],
    ];
    return [unit, ...read.map(({ number }) => number)];
  };
  expect(axisOf(CPU, '500m', '2')).toEqual(['cores', 0.5, 2]);
  expect(axisOf(MEMORY, '512Mi', '1Gi')).toEqual(['MiB', 512, 1024]);
  expect(axisOf('nodes.api.params.timeout', '1m', '2m')).toEqual(['ms', 60_000, 120_000]);
});

test('a search varies whole millicores, also around a value in cores', () => {
  const varied = (text: string) => {
    const read = parseVary(text, () => ({ text: '1' }));
    if (!read.ok) throw new Error(read.problem.expected);
    return read.value;
  };
  const around = varied(CPU);
  expect([around.from, around.current!, around.to].map((each) => textOf(around, each))).toEqual([
    '31m',
    '1',
    '32',
  ]);
  const range = varied(`${CPU}=700m..1.5`);
  expect(numbersIn(range).map((each) => textOf(range, each))).toEqual([
    '700m',
    '800m',
    '900m',
    '1',
    '1250m',
    '1500m',
  ]);
});
