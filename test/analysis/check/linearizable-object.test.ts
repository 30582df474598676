import { expect, test } from 'vitest';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import type { Operation } from '../../../src/analysis/history/history.js';

const operation = (f: string, parts: Partial<Operation>): Operation => ({
  id: 0,
  process: 0,
  f,
  key: 'x',
  input: null,
  output: null,
  outcome: 'ok',
  start: 0,
  end: 1,
  invokedAt: 0,
  completedAt: 1,
  ...parts,
});

test('selects the checker by the object’s name', () => {
  const read = operation('read', { output: 7 });
  expect(linearizableIn(new Map())([operation('read', {})], 'cas-register').verdict).toBe('pass');
  expect(linearizableIn(new Map())([read], 'cas-register').verdict).toBe('fail');
});

test('an operation that the object does not have is not a violation', () => {
  const outcome = linearizableIn(new Map())([operation('checkout', {})], 'cas-register');
  expect(outcome).toMatchObject({ verdict: 'inconclusive', checked: 0 });
  expect(outcome.explanation).toMatch(/no operation checkout, only .*read, write, cas$/);
});

test('operations of another object type are reported with that type', () => {
  const lock = [operation('acquire', {}), operation('release', { id: 1, start: 2, end: 3 })];
  expect(linearizableIn(new Map())(lock, 'cas-register').explanation).toMatch(
    /no operation acquire, .*; set the type in the client group with object: mutex$/,
  );
});

test('an object type that does not exist gives an inconclusive verdict', () => {
  expect(linearizableIn(new Map())([], 'registre').verdict).toBe('inconclusive');
});
