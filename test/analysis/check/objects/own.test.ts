/** Specifications that users write. */
import { expect, test } from 'vitest';
import { checkHistory } from '../../../../src/analysis/check/check-history.js';
import { checkLinearizable } from '../../../../src/analysis/check/linearizability.js';
import { defineSpecification } from '../../../../src/analysis/check/objects/own.js';
import type { Specification } from '../../../../src/analysis/check/objects/specification.js';
import { atomicHistory, randomFrom } from '../atomic.js';
import { atomicRegister } from '../atomic-objects.js';

const stock = defineSpecification({
  name: 'stock',
  initial: 1,
  operations: {
    take: (left) => (left > 0 ? { state: left - 1 } : undefined),
    read: (left) => ({ output: left }),
  },
});

/** Each call is `f outcome result`, by a process of its own. */
function checked(specification: Specification, ...calls: readonly string[]) {
  const lines = calls.flatMap((call, process) => {
    const [f, type, value = 'null'] = call.split(' ');
    return [
      { process, f, type: 'invoke', value: null },
      { process, f, type, value: JSON.parse(value) },
    ];
  });
  const result = checkHistory(lines.map((line) => JSON.stringify(line)).join('\n'), {
    model: 'own.ts',
    specification,
  });
  return result.kind === 'checked' ? result.result : result;
}

test.each([
  ['pass', ['read ok 1', 'take ok', 'take fail', 'read ok 0']],
  ['pass', ['take info', 'take info', 'read ok 0']],
  ['pass', ['take info', 'read ok 1']],
  ['fail', ['take ok', 'take ok']],
  ['fail', ['take ok', 'read ok 1']],
])('gives %s for %j', (verdict, calls) => {
  expect(checked(stock, ...calls)).toMatchObject({ verdict });
});

test.each([
  ['modifies its state', [] as unknown, (state: unknown) => ({ output: (state as number[]).push(1) })],
  ['misspells the output', 0, (state: unknown) => ({ result: state })],
  ['returns the bare output', 0, (state: unknown) => state],
  ['is async', 0, async (state: unknown) => ({ output: state })],
  ['has a state that is not JSON', new Set(), (state: unknown) => ({ state })],
])('one that %s gives no verdict', (_, initial, add) => {
  const specification = defineSpecification({
    name: 'wrong',
    initial: [],
    operations: { add: () => ({ state: initial }), more: add },
  } as never);
  expect(checked(specification, 'add ok', 'more ok 1')).toMatchObject({ verdict: 'inconclusive' });
});

test.each([
  ['pass', 'null'],
  ['fail', '1'],
])('an output of undefined stands for null: %s for %s', (verdict, result) => {
  const stack = defineSpecification({
    name: 'stack',
    initial: [1],
    operations: { pop: (items) => ({ state: items.slice(0, -1), output: items.at(-1) }) },
  });
  expect(checked(stack, 'pop ok 1', `pop ok ${result}`)).toMatchObject({ verdict });
});

test('a read must state its output', () => {
  const blind = defineSpecification({ name: 'blind', initial: 0, operations: { read: () => ({}) } });
  expect(checked(blind, 'read ok 1')).toMatchObject({ verdict: 'inconclusive' });
});

test('unknown writes that later ones overwrite do not double the search', () => {
  const register = defineSpecification<unknown>({
    name: 'register',
    initial: null,
    operations: { write: (_, input) => ({ state: input }), read: (state) => ({ output: state as null }) },
  });
  const shape = { clients: 4, operations: 150, infoPercent: 50 };
  const history = atomicHistory(shape, randomFrom(1), atomicRegister(false, true));
  const last = history.findLast(({ f, outcome }) => f === 'read' && outcome === 'ok');
  const stale = history.map((each) => (each === last ? { ...each, output: null } : each));
  const verdictOf = (operations: typeof history) =>
    checkLinearizable(operations, register, { budget: { steps: 100_000 } }).verdict;
  expect(history.filter(({ f, outcome }) => f === 'write' && outcome === 'info').length).toBeGreaterThan(20);
  expect([history, stale].map(verdictOf)).toEqual(['pass', 'fail']);
});
