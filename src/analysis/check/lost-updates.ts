/**
 * Finds lost updates: acknowledged writes that are missing from all later states. There are two cases:
 *
 * - Two compare-and-sets replaced the same version, so one overwrote the other without having seen it. This is P4 in
 *   H. Berenson et al., "A critique of ANSI SQL isolation levels", SIGMOD 1995.
 * - The final state lacks an append, or lacks a write that no other write can have overwritten.
 *
 * The final state is the contents of the replicas, if they were recorded (`held`). Otherwise it is taken from the reads
 * that began after all writes of their key completed. In that case, a lagging replica looks like a lost update.
 *
 * The check applies to registers (read, write, cas) and lists (append, read) whose written values are unique. It runs
 * in linear time and is sound: it reports nothing for a linearizable history. A write that never completed may take
 * effect late, so its key has no known last write.
 */
import { formatCount } from '../format.js';
import type { Json, Operation } from '../history/history.js';
import type { Explanation } from './evaluation.js';
import { type GuaranteeOptions, type SessionResult, violated } from './guarantee.js';
import { isList } from './objects/value.js';
import { capital, createDescriber, type Describer, explanationWith } from './sessions/explain.js';
import { isRead, NONE, readHistory, type SessionHistory, writtenBy } from './sessions/history.js';

export interface LostUpdatesOptions extends GuaranteeOptions {
  /** Whether any node holds the value at the end of the run. Absent if the nodes' contents were not recorded. */
  readonly held?: (value: Json) => boolean;
}

export function checkLostUpdates(
  operations: readonly Operation[],
  options: LostUpdatesOptions,
): SessionResult {
  const { object, of = () => true, held } = options;
  const isOfLists = object === 'list-append';
  const history = readHistory(operations, options);
  const context: CheckContext = {
    history,
    describe: createDescriber({ history, object }),
    of: (i) => history.writes[i] === 1 && operations[i]!.outcome === 'ok' && of(operations[i]!),
  };
  const last = isOfLists ? operations.map((_, i) => i) : lastWrites(history);
  const lost = [
    ...replacedTwice(context),
    ...(held === undefined ? missingFromResponses(last, context) : missingFromReplicas(last, held, context)),
  ];
  const checked = operations.filter((_, i) => context.of(i)).length;
  const [first] = lost;
  if (first === undefined) return { verdict: 'pass', checked };
  const more =
    lost.length === 1
      ? ''
      : ` ${formatCount(lost.length - 1, 'more update')} ${lost.length === 2 ? 'was' : 'were'} also lost.`;
  return violated(checked, { ...first, explanation: `${first.explanation}${more}` });
}

interface CheckContext {
  readonly history: SessionHistory;
  readonly describe: Describer;
  /** Whether the operation is an acknowledged write to be checked. */
  of(operation: number): boolean;
}

function replacedTwice({ history, describe, of }: CheckContext): Explanation[] {
  const { operations, writes, replaces } = history;
  const by = new Map<number, number>();
  const lost: Explanation[] = [];
  for (let i = 0; i < operations.length; i++) {
    const version = replaces[i]!;
    if (writes[i] === 0 || version === NONE || version === i || operations[i]!.outcome !== 'ok') continue;
    const other = by.get(version);
    if (other === undefined) by.set(version, i);
    else if (of(i) || of(other)) {
      const text =
        `${describe.completion(i)} and ${describe.completion(other)} both replaced ${describe.value(version)}. ` +
        'The earlier update is lost, because the later one had not seen it.';
      lost.push(explanationWith({ history }, capital(text), [version, other, i]));
    }
  }
  return lost;
}

/** Finds acknowledged writes whose value no replica has at the end of the run. */
function missingFromReplicas(
  last: readonly number[],
  held: (value: Json) => boolean,
  context: CheckContext,
): Explanation[] {
  const { history, describe, of } = context;
  return last
    .filter((i) => of(i) && !held(writtenBy(history.operations[i]!)!))
    .map((i) => {
      const text = `${describe.completion(i)} is lost: no write can have overwritten it, and no replica has it at the end.`;
      return explanationWith({ history }, capital(text), [i]);
    });
}

/** Finds acknowledged writes whose value is missing from every read that began after the key's last write. */
function missingFromResponses(
  last: readonly number[],
  { history, describe, of }: CheckContext,
): Explanation[] {
  const { operations, key } = history;
  const responses = readsAfterAll(history, ({ f }) => isRead(f));
  const shown = responses.map(
    (reads) => new Set(reads.flatMap((read) => shownBy(operations[read]!)).map((v) => JSON.stringify(v))),
  );
  return last
    .filter((i) => of(i) && (responses[key[i]!]?.length ?? 0) > 0)
    .filter((i) => !shown[key[i]!]!.has(JSON.stringify(writtenBy(operations[i]!))))
    .map((i) => {
      const read = responses[key[i]!]!.at(-1)!;
      const text =
        `${describe.completion(i)} is lost: no write can have overwritten it, yet it is missing from every read that began ` +
        `after all writes${describe.on(i)}. The last such read is ${describe.completion(read).replace(/,$/, '')}.`;
      return explanationWith({ history }, capital(text), [i, read]);
    });
}

const shownBy = ({ output }: Operation): readonly Json[] => (isList(output) ? output : [output]);

/** For each key, the write that began after all other writes completed. There is none if a write never completed. */
function lastWrites({ operations, key, keys }: SessionHistory): number[] {
  const last = new Int32Array(keys).fill(NONE);
  const othersEnd = new Float64Array(keys).fill(-1);
  operations.forEach(({ f, outcome, end }, i) => {
    const k = key[i]!;
    if (k === NONE || isRead(f)) return;
    if (last[k] !== NONE) othersEnd[k] = Math.max(othersEnd[k]!, operations[last[k]!]!.end);
    if (outcome === 'info') othersEnd[k] = end;
    last[k] = i;
  });
  return [...last].filter((i) => i !== NONE && operations[i]!.start > othersEnd[key[i]!]!);
}

/** For each key, the reads that began after all writes completed. There are none if a write never completed. */
function readsAfterAll(
  { operations, key, keys }: SessionHistory,
  isFinalRead: (operation: Operation) => boolean,
): readonly (readonly number[])[] {
  const written = new Float64Array(keys).fill(-1);
  operations.forEach(({ f, end }, i) => {
    if (key[i] !== NONE && !isRead(f)) written[key[i]!] = Math.max(written[key[i]!]!, end);
  });
  const found: number[][] = Array.from({ length: keys }, () => []);
  operations.forEach((operation, i) => {
    const k = key[i]!;
    if (k === NONE || operation.outcome !== 'ok' || !isFinalRead(operation)) return;
    if (operation.start > written[k]!) found[k]!.push(i);
  });
  return found;
}
