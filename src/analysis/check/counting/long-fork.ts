/**
 * `long-fork`, as in Jepsen: all reads must see the writes in the same order. Each key is written once. If one read sees
 * x but not y, and another sees y but not x, the two writes were seen in opposite orders. Snapshot isolation forbids
 * this anomaly, and parallel snapshot isolation allows it.
 *
 * The checker sorts the reads by the number of writes that they saw, and tests that each read includes the previous one.
 * The result is `inconclusive` if a key is written twice or seen with two values, or if reads have different numbers of
 * keys.
 */
import { type Json, type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { isList, jsonKey, showJson } from '../objects/value.js';
import { type CountingChecker, type CountingResult, eventOf, reportOnce } from './checker.js';
import { forksOf, groupsOf, type Read, stepsOf } from './long-fork/reads.js';

export const longFork: CountingChecker = {
  malformed(operation) {
    const { outcome, output, input } = operation;
    const steps = outcome === 'ok' && output !== null ? output : input;
    const isRight =
      isList(steps) && steps.every((step) => isList(step) && (step.length === 2 || step.length === 3));
    return isRight ? undefined : 'a list of [f, key, value]';
  },
  check(operations, options): CountingResult {
    const reads = operations
      .filter((operation) => operation.outcome === 'ok' && stepsOf(operation).every(([f]) => f === 'r'))
      .sort((a, b) => a.end - b.end);
    const early = reads.filter((read) => stepsOf(read).every(([, , value = null]) => value === null));
    const late = reads.filter((read) => stepsOf(read).every(([, , value = null]) => value !== null));
    const counts = {
      'reads-count': reads.length,
      'early-read-count': early.length,
      'late-read-count': late.length,
    };
    const checked = reads.length;
    const unknown = (reason: string, error: Json): CountingResult => ({
      verdict: 'inconclusive',
      reason,
      checked,
      map: { ...counts, error },
      failures: [],
    });
    const again = writtenTwice(operations);
    if (again !== undefined)
      return unknown(`key ${showJson(again)} is written more than once`, ['multiple-writes', again]);
    const groups = groupsOf(reads, options.groupSize);
    if (groups.kind === 'illegal') {
      const { msg, operations: offending } = groups;
      const event = ['event', 'events'][Math.min(1, offending.length - 1)];
      const reason = `${msg} (${event} ${offending.map(({ end }) => end).join(' and ')})`;
      return unknown(reason, { type: 'illegal-history', msg, ops: offending.map(eventOf) });
    }
    const forks = groups.groups.flatMap(forksOf);
    if (forks.length === 0) return { verdict: 'pass', checked, map: counts, failures: [] };
    forks.sort((a, b) => a[0].operation.end - b[0].operation.end || a[1].operation.end - b[1].operation.end);
    return {
      verdict: 'fail',
      checked,
      map: { ...counts, forks: forks.map(([a, b]) => [eventOf(a.operation), eventOf(b.operation)]) },
      failures: reportOnce(forks, (fork) => keysOf(fork).map(showJson).join(), explainFork),
    };
  },
};

/** A key that is written by two transactions. */
function writtenTwice(operations: readonly Operation[]): Json | undefined {
  const written = new Set<string | number>();
  for (const operation of operations) {
    const steps = (operation.input ?? []) as readonly (readonly Json[])[];
    const [first] = steps;
    if (steps.length !== 1 || first?.[0] !== 'w') continue;
    const [, key = null] = first;
    if (written.has(jsonKey(key))) return key;
    written.add(jsonKey(key));
  }
  return undefined;
}

/** Returns a key that only the first read saw, and a key that only the second read saw. */
function keysOf([a, b]: readonly [Read, Read]): readonly Json[] {
  const only = (here: Read, there: Read) =>
    here.keys.find((_, i) => here.seen[i] === '1' && there.seen[i] === '0')!;
  return [only(a, b), only(b, a)];
}

function explainFork([a, b]: readonly [Read, Read]): Explanation {
  const [x, y] = keysOf([a, b]).map(showJson);
  const [first, second] = [a, b].map(({ operation }) => `${processName(operation)} (event ${operation.end})`);
  const explanation = `${first} saw the write of key ${x} but not of key ${y}, while ${second} saw the write of key ${y} but not of key ${x}; no order of the two writes explains both reads`;
  return { explanation, window: [a.operation, b.operation].sort((one, other) => one.start - other.start) };
}
