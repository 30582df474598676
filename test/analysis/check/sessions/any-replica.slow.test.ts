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
  /** Whether each replica applies writes in log order. Otherwise it applies the newest write first. */
  readonly inOrder: boolean;
  /** Selects the replica that serves a session. */
  readonly routing: 'any' | 'pinned';
  /** What the history records about the responding replica. */
  readonly recorded: 'no node' | 'the responding node' | 'the contacted node';
}

type Write = readonly [key: Json, value: number];

/** The history as text, as an external tool would record it. */
function historyOf(random: Random, { inOrder, routing, recorded }: Store, isList: boolean): string {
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
    const at = routing === 'any' ? random(3) : process % 3;
    replicas.forEach(catchUp);
    const isRead = random(2) === 0;
    const own = log.filter((write) => write[0] === key && replicas[at]!.has(write)).map(([, each]) => each);
    const output = isList ? own : (own.at(-1) ?? null);
    const f = isRead ? 'read' : isList ? 'append' : 'write';
    const contacted = recorded === 'the contacted node' ? { node: `n${process % 3}` } : {};
    const responder = recorded === 'the responding node' ? { node: `n${at}` } : contacted;
    if (!isRead) log.push([key, value]);
    const event = (type: string, shown: Json, node: object) =>
      lines.push(JSON.stringify({ type, process, f, value: [key, shown], ...node }));
    event('invoke', isRead ? null : value, contacted);
    event('ok', isRead ? output : value, responder);
  }
  return lines.join('\n');
}

function countFailures(
  store: Store,
  guarantee: GuaranteeName,
  isList: boolean,
  seeds = effort(75, SEEDS),
): number {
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
  test.each(['no node', 'the responding node', 'the contacted node'] as const)(
    'no reordered writes are reported if the history records %s',
    (recorded) => {
      const store: Store = { inOrder: true, routing: 'any', recorded };
      expect([MW, WFR].map((guarantee) => countFailures(store, guarantee, isList))).toEqual([0, 0]);
      // Monotonic reads and read-your-writes are violated, as expected.
      expect(countFailures(store, MR, isList)).toBeGreaterThan(10);
      expect(countFailures(store, RYW, isList)).toBeGreaterThan(10);
    },
  );

  test('replicas that apply the newest writes first are detected', () => {
    const store: Store = { inOrder: false, routing: 'pinned', recorded: 'the responding node' };
    expect(countFailures(store, MW, isList, SEEDS)).toBeGreaterThan(10);
    expect(countFailures(store, WFR, isList, SEEDS)).toBeGreaterThan(0);
  });

  test('a session that stays with one replica has monotonic reads', () => {
    expect(countFailures({ inOrder: true, routing: 'pinned', recorded: 'no node' }, MR, isList)).toBe(0);
  });
});
