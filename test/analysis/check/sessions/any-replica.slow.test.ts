/**
 * Replicas apply one log in order, and any replica may serve a client. The checker must never report reordered writes,
 * whichever replica responded and whether or not the history records it.
 */
import { describe, expect, test } from 'vitest';
import { checkHistoryGuarantee } from '../../../../src/analysis/check/check-history.js';
import { GUARANTEE_NAMES, type GuaranteeName } from '../../../../src/analysis/history/guarantee-names.js';
import type { Json } from '../../../../src/analysis/history/history.js';
import { effort } from '../../../support/effort.js';
import { type Random, randomFrom } from '../atomic.js';

const [RYW, MR, MW, WFR] = GUARANTEE_NAMES;
const SEEDS = 150;

interface Store {
  /** Whether each replica applies writes in the order of the log; else the newest first. */
  readonly inOrder: boolean;
  /** Selects the replica that serves a session. */
  readonly answers: 'any' | 'the first';
  /** What the history records about the responding replica. */
  readonly told: 'nothing' | 'who answered' | 'who was asked';
}

type Write = readonly [key: Json, value: number];

/** The history as text, as an external tool would record it. */
function historyOf(random: Random, { inOrder, answers, told }: Store, isList: boolean): string {
  const log: Write[] = [];
  const replicas = Array.from({ length: 3 }, () => new Set<Write>());
  const lines: string[] = [];
  const catchUp = (applied: Set<Write>) => {
    const missing = log.filter((write) => !applied.has(write));
    const next = inOrder ? missing[0] : missing.at(-1);
    if (next !== undefined && random(2) === 0) applied.add(next);
  };
  for (let value = 1; value <= 80; value++) {
    const process = random(4);
    const key = `k${random(5)}`;
    const at = answers === 'any' ? random(3) : process % 3;
    replicas.forEach(catchUp);
    const isRead = random(2) === 0;
    const own = log.filter((write) => write[0] === key && replicas[at]!.has(write)).map(([, each]) => each);
    const output = isList ? own : (own.at(-1) ?? null);
    const f = isRead ? 'read' : isList ? 'append' : 'write';
    const asked = told === 'who was asked' ? { node: `n${process % 3}` } : {};
    const answered = told === 'who answered' ? { node: `n${at}` } : asked;
    if (!isRead) log.push([key, value]);
    const event = (type: string, shown: Json, node: object) =>
      lines.push(JSON.stringify({ type, process, f, value: [key, shown], ...node }));
    event('invoke', isRead ? null : value, asked);
    event('ok', isRead ? output : value, answered);
  }
  return lines.join('\n');
}

function accused(store: Store, guarantee: GuaranteeName, isList: boolean, seeds = effort(75, SEEDS)): number {
  let count = 0;
  for (let seed = 0; seed < seeds; seed++) {
    const text = historyOf(randomFrom(seed), store, isList);
    const model = isList ? 'list-append' : 'register';
    const checked = checkHistoryGuarantee(text, { kind: 'session', name: guarantee }, { model, keyed: true });
    if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
    if (checked.result.verdict === 'fail') count++;
  }
  return count;
}

describe.each([
  ['registers', false],
  ['lists', true],
] as const)('%s', (_, isList) => {
  test.each(['nothing', 'who answered', 'who was asked'] as const)(
    'writes are in order on every replica, and the history says %s',
    (told) => {
      const store: Store = { inOrder: true, answers: 'any', told };
      expect([MW, WFR].map((guarantee) => accused(store, guarantee, isList))).toEqual([0, 0]);
      // Monotonic reads and read-your-writes are violated, as expected.
      expect(accused(store, MR, isList)).toBeGreaterThan(10);
      expect(accused(store, RYW, isList)).toBeGreaterThan(10);
    },
  );

  test('replicas that apply the newest writes first are detected', () => {
    const store: Store = { inOrder: false, answers: 'the first', told: 'who answered' };
    expect(accused(store, MW, isList, SEEDS)).toBeGreaterThan(10);
    expect(accused(store, WFR, isList, SEEDS)).toBeGreaterThan(0);
  });

  test('a session that stays with one replica has monotonic reads', () => {
    expect(accused({ inOrder: true, answers: 'the first', told: 'nothing' }, MR, isList)).toBe(0);
  });
});
