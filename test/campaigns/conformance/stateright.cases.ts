/** Checks the labelled register and stack histories of Stateright. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkLinearizable } from '../../../src/analysis/check/linearizability.js';
import { register } from '../../../src/analysis/check/objects/register.js';
import { stack } from '../../../src/analysis/check/objects/stack.js';
import { checkSequential } from '../../../src/analysis/check/sequential.js';
import type { Json, Operation } from '../../../src/analysis/history/history.js';
import { locationOf } from './sources.mjs';

const CASES = locationOf('stateright');

interface StaterightCase {
  readonly id: string;
  readonly model: string;
  readonly events: readonly [string, number, Json][];
  readonly linearizable?: boolean;
  readonly sequential?: boolean;
}

function toOperations(events: StaterightCase['events']): Operation[] {
  const operations: Operation[] = [];
  for (const [position, [kind, process, body]] of events.entries()) {
    const fields = (typeof body === 'object' && body !== null ? body : {}) as {
      readonly [key: string]: Json;
    };
    if (kind === 'inv') {
      operations.push({
        id: operations.length,
        process,
        f: fields.f as string,
        key: undefined,
        input: fields.v ?? null,
        output: null,
        outcome: 'info',
        start: position,
        end: Infinity,
        invokedAt: position,
        completedAt: undefined,
      });
    } else {
      const at = operations.findLastIndex((one) => one.process === process);
      const one = operations[at] as Operation;
      operations[at] = { ...one, outcome: 'ok', end: position, output: fields[one.f] ?? null };
    }
  }
  return operations;
}

describe('labelled histories of Stateright', () => {
  const cases: readonly StaterightCase[] = JSON.parse(readFileSync(CASES, 'utf8')).cases;

  it.each(cases.filter((one) => one.linearizable !== undefined))('$id', ({ model, events, linearizable }) => {
    const operations = toOperations(events);
    const { verdict } = model.startsWith('register')
      ? checkLinearizable(operations, register(), { initial: 'A' })
      : checkLinearizable(operations, stack());
    expect(verdict).toBe(linearizable ? 'pass' : 'fail');
  });

  it.each(cases.filter((one) => one.sequential !== undefined))(
    '$id, sequential',
    ({ model, events, sequential }) => {
      const object = model.startsWith('register')
        ? { object: 'register', initial: 'A' }
        : { object: 'stack' };
      const { verdict } = checkSequential(toOperations(events), object);
      expect(verdict).toBe(sequential ? 'pass' : 'fail');
    },
  );
});
