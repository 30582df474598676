/** Classes of keys: which keys belong to them, how they are printed, and the errors in a scenario file. */
import { describe, expect, test } from 'vitest';
import { numbersFrom } from '../../src/kernel/collect.js';
import { classifier } from '../../src/language/keys/classes.js';
import { printScenario } from '../../src/scenario/print.js';
import { parsed } from '../support/evaluated.js';
import { valuesOf } from '../support/scenario.js';
import { models, type Settings } from '../support/small-scenario.js';

const TEXT = `
keyClasses: { down: 2%, slow: 5%, healthy: rest }
nodes:
  api: { model: service, count: 8, params: { operations: [ by class: { down: [ fail 100% ], other: [ wait 1ms ] } ] } }
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(2000) }
  burst: { target: api, arrivals: poisson(100/s), keys: uniform(2000), keyClass: slow }
faults:
  - { at: 1s, crash: "random(api, 25%)" }
expect:
  - p99(users.healthy) < 1s
  - error-rate(users.healthy.worst-key) < 1%`;

function scenarioOf(text: string, settings: Settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

describe('the class of a key', () => {
  const classOf = classifier(scenarioOf(TEXT).keyClasses!);
  const countOf = (name: string, keys: readonly (number | string)[]) =>
    keys.filter((key) => classOf(key) === name).length;

  test('a share of 2,000 keys is exact', () => {
    const keys = numbersFrom(0, 2000);
    expect(['down', 'slow', 'healthy'].map((name) => countOf(name, keys))).toEqual([40, 100, 1860]);
  });

  test('a class does not coincide with a remainder of the key', () => {
    const down = numbersFrom(0, 20_000).filter((key) => classOf(key) === 'down');
    expect(new Set(down.map((key) => key % 10)).size).toBe(10);
  });

  test('string keys are divided by their hash, and a missing key has no class', () => {
    const slow = countOf(
      'slow',
      numbersFrom(0, 10_000).map((i) => `customer-${i}`),
    );
    // The standard deviation of a binomial count is 22.
    expect(Math.abs(slow - 500)).toBeLessThan(70);
    expect(classOf(undefined)).toBeUndefined();
  });

  test('top classes take the lowest keys, in order', () => {
    const text = TEXT.replace('down: 2%, slow: 5%', 'down: top(1), slow: top(2)');
    const classes = numbersFrom(0, 4).map(classifier(scenarioOf(text).keyClasses!));
    expect(classes).toEqual(['down', 'slow', 'slow', 'healthy']);
  });
});

test('a printed scenario is read as the same scenario', () => {
  const scenario = scenarioOf(TEXT);
  expect(valuesOf(scenarioOf(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
});

test.each([
  ['healthy: rest', 'healthy: 90%', 2, 'shares that add up to 100%'],
  ['slow: 5%', 'slow: rest', 2, 'at most one class that is rest'],
  ['slow: 5%', 'slow: 98%', 2, 'shares that leave keys for healthy'],
  ['down: 2%', 'down: 0.01%', 2, 'a class that has a key in uniform(2000)'],
  ['slow: 5%', 'slow: many', 2, 'a share above 0%'],
  ['slow: 5%', 'slow: 5%, read: 1%', 2, 'a name that no operation, client region or version has'],
  ['{ down: [', '{ dwon: [', 4, 'a key class: down, slow or healthy'],
  ['keyClass: slow', 'keyClass: slwo', 7, 'a key class: down, slow or healthy'],
  ['uniform(2000), keyClass', 'uniform(3), keyClass', 7, 'a class that has a key in uniform(3)'],
  ['uniform(2000), keyClass', 'own, keyClass', 7, 'no keyClass with own keys'],
  ['25%', '0%', 9, 'a share above 0%'],
  ['p99(users.healthy)', 'p99(burst.healthy)', 11, 'a class that a key of burst belongs to: slow'],
  ['p99(users.healthy)', 'p99(users.helthy)', 11, 'an operation or a key class of users'],
  ['p99(users.healthy)', 'p99(api.healthy)', 11, 'are not measured by key class'],
  ['error-rate(users.healthy.', 'error-rate(api.', 12, 'a client group'],
  ['error-rate(users.healthy.worst-key) < 1%', 'mean(users.worst-key) < 1s', 12, 'a bound such as'],
])('replacing %s by %s is an error with a position', (from, to, line, expected) => {
  const read = parsed(TEXT.replace(from, to));
  expect(read.ok || read.problems).toMatchObject([{ line, expected: expect.stringContaining(expected) }]);
});
