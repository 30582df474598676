/** Whole numbers may be written with the suffixes `k` and `M`. */
import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { parseScenario } from '../../src/host/builtin.js';
import { parseValues } from '../../src/scenario/sweep-values.js';
import { sweptNumbers } from '../../src/scenario/swept-number.js';
import { parseVary } from '../../src/scenario/vary.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

const parse = (large: string, small: string) =>
  parseScenario(
    `duration: 1s
maxEvents: ${large}
warmUp: ${small} operations
nodes:
  api: { model: service, params: { threads: ${small} } }
clients:
  app: { target: api, arrivals: poisson(6k/s), keys: zipf(${large}, 0.99), limit: pool(${small}), maxInFlight: ${small} }
`,
    { file: 'x.yaml', models },
  );

test('fields, parameters and arguments accept suffixes', () => {
  const plain = parse('10000000', '1001');
  expect(plain.ok).toBe(true);
  expect(parse('10M', '1.001k')).toEqual(plain);
});

test.each(['1.0005k', '1K', '1m'])('%s is not a whole number', (text) => {
  const parsed = parse('10M', text);
  expect(parsed.ok ? [] : parsed.problems.map(({ path }) => path)).toEqual([
    'warmUp',
    'nodes.api.params.threads',
    'clients.app.limit',
    'clients.app.maxInFlight',
  ]);
});

test('ranges accept suffixes, and each end has its own', () => {
  expect(parseValues('1..1M:3log')).toEqual({ ok: true, value: ['1', '1000', '1000000'] });
  expect(parseValues('1k/s..2k/s:2')).toEqual({ ok: true, value: ['1k/s', '2k/s'] });
  expect(sweptNumbers(['500', '1.5k'])).toEqual({ unit: 'count', numbers: [500, 1500] });
  const vary = (text: string) => parseVary(text, () => ({ text: '2k' }));
  expect(vary('x=1.5k..10M')).toMatchObject({ value: { from: 1500, to: 1e7, whole: true, after: '' } });
  expect(vary('x')).toMatchObject({ value: { from: 1, to: 64_000, whole: true, after: '' } });
});
