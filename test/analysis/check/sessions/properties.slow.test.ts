/**
 * Compares the checker for session guarantees with brute force, and runs it on histories of atomic objects.
 */
import { describe, expect, test } from 'vitest';
import { checkSessionGuarantee } from '../../../../src/analysis/check/session-guarantees.js';
import { GUARANTEE_NAMES, type GuaranteeName } from '../../../../src/analysis/history/guarantee-names.js';
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import { effort } from '../../../support/effort.js';
import {
  type AtomicObject,
  atomicHistory,
  type Random,
  randomFrom,
  withOneResponseChanged,
} from '../atomic.js';
import { atomicList } from '../atomic-objects.js';
import { oracle } from './oracle.js';
import { randomHistory } from './random.js';

/** Each session uses one server. */
const server = ({ process }: Operation) => `the server of ${process}`;

const fails = (operations: readonly Operation[], guarantee: GuaranteeName, object: string) =>
  checkSessionGuarantee(operations, guarantee, { object, server }).verdict === 'fail';

/**
 * Generates operations on servers that guarantee only that they never lose a write. Each session has its own server.
 * Writes reach the other servers at random times, and their order is drawn when they are created.
 */
function weakHistory(random: Random, isList: boolean): Operation[] {
  const keys = 2;
  const sessions = 3;
  const writes: { readonly key: number; readonly value: number; readonly rank: number }[] = [];
  const servers = Array.from({ length: sessions }, () => new Set<(typeof writes)[number]>());
  return Array.from({ length: 10 + random(10) }, (_, id): Operation => {
    const key = random(keys);
    const process = random(sessions);
    const server = servers[process]!;
    for (const write of writes) if (random(3) === 0) server.add(write);
    const own = [...server].filter((write) => write.key === key).sort((a, b) => a.rank - b.rank);
    const times = { start: 2 * id, end: 2 * id + 1, invokedAt: id, completedAt: undefined };
    const operation = { id, process, key, input: null, output: null, outcome: 'ok', ...times } as const;
    if (random(2) === 0 || writes.length === 5)
      return {
        ...operation,
        f: 'read',
        output: isList ? own.map(({ value }) => value) : (own.at(-1)?.value ?? null),
      };
    writes.push({ key, value: id + 1, rank: random(4) === 0 ? random(1000) : 1000 + id });
    if (random(2) === 0) server.add(writes.at(-1)!);
    return { ...operation, f: isList ? 'append' : 'write', input: id + 1 };
  });
}

describe.each([
  ['registers', 'cas-register', false],
  ['lists', 'list-append', true],
] as const)('%s against the definitions', (_, object, isList) => {
  test.each(['read-your-writes', 'monotonic-reads'] as const)(
    '%s: the checker agrees with brute force',
    (guarantee) => {
      const { broken, kept } = compare(guarantee);
      expect({ missed: broken.missed, falseAlarms: kept.reported }).toEqual({ missed: 0, falseAlarms: 0 });
      expect(broken.reported).toBeGreaterThan(200);
      expect(kept.missed).toBeGreaterThan(200);
    },
  );

  test.each(['monotonic-writes', 'writes-follow-reads'] as const)(
    '%s: most violations are found, and there are no false ones',
    (guarantee) => {
      const { broken, kept } = compare(guarantee, weakHistory);
      expect(kept.reported).toBe(0);
      expect(kept.missed).toBeGreaterThan(200);
      expect(broken.reported).toBeGreaterThan(10);
      expect(broken.reported).toBeGreaterThan(3 * broken.missed);
    },
  );

  function compare(guarantee: GuaranteeName, create = randomHistory) {
    const counts = {
      kept: { reported: 0, missed: 0 },
      broken: { reported: 0, missed: 0 },
      contradictory: { reported: 0, missed: 0 },
    };
    for (let seed = 0; seed < 3000; seed++) {
      const operations = create(randomFrom(seed), isList);
      const reported = fails(operations, guarantee, object);
      counts[oracle(operations, isList).verdict(guarantee)][reported ? 'reported' : 'missed']++;
    }
    return counts;
  }
});

/** A register with distinct written values, whose compare-and-sets often succeed. */
function atomicRegister(): AtomicObject {
  let value: Json = null;
  return {
    call(random, serial) {
      if (random(2) === 0) return { f: 'read', input: null };
      return random(3) > 0 ? { f: 'write', input: serial + 1 } : { f: 'cas', input: [value, serial + 1] };
    },
    execute(f, input) {
      if (f === 'read') return { output: value };
      if (f === 'cas' && (input as readonly Json[])[0] !== value) return undefined;
      value = f === 'cas' ? (input as readonly Json[])[1]! : input;
      return { output: input };
    },
    randomResult: (f, random, serial) =>
      f === 'read' ? (random(6) === 0 ? null : random(serial + 1)) : undefined,
  };
}

describe.each([
  ['registers', 'cas-register', atomicRegister],
  ['lists', 'list-append', atomicList],
] as const)('linearizable %s', (_, object, create) => {
  const shape = { clients: 4, operations: 60, infoPercent: 10, keys: 3 };

  test('never violate a guarantee', () => {
    for (let seed = 0; seed < effort(100, 400); seed++) {
      const operations = atomicHistory(shape, randomFrom(seed), create);
      for (const guarantee of GUARANTEE_NAMES)
        expect({
          seed,
          guarantee,
          ...checkSessionGuarantee(operations, guarantee, { object, server }),
        }).toMatchObject({
          verdict: 'pass',
        });
    }
  });

  test('violate some guarantee if one result is wrong', () => {
    const broken = new Map<GuaranteeName, number>(GUARANTEE_NAMES.map((guarantee) => [guarantee, 0]));
    for (let seed = 0; seed < 200; seed++) {
      const random = randomFrom(seed);
      const operations = withOneResponseChanged(atomicHistory(shape, random, create), random, create());
      for (const guarantee of GUARANTEE_NAMES)
        if (fails(operations, guarantee, object)) broken.set(guarantee, broken.get(guarantee)! + 1);
    }
    expect([...broken].filter(([, count]) => count < 10)).toEqual([]);
  });
});
