/**
 * Decides a check of a client group with one of Maelstrom's workloads. A checker alone would pass a program whose replies are
 * malformed, or that gives it nothing to check.
 */
import { formatCount } from '../format.js';
import type { Json, Operation } from '../history/history.js';
import { type RunRecord, untilFinalReads } from '../run-record.js';
import { type Evaluation, evaluation, nothingChecked } from './evaluation.js';
import { isList, showJson } from './objects/value.js';

type Record = Pick<RunRecord, 'clients' | 'faults' | 'afterFinalReads'>;

/** `evaluate` receives the record with its final reads. Before those, a replica may lawfully be behind. */
export function evaluateWorkload<R extends Record>(
  client: string,
  record: R,
  evaluate: (record: R) => Evaluation,
): Evaluation {
  const whole = untilFinalReads(record);
  const { operations, readsNodes } = whole.clients.find(({ name }) => name === client)!;
  const failure = (observed: string, reason: string, { id }: Operation) =>
    evaluation('fail', observed, 1, { reason, window: [{ client, id }] });
  const malformed = operations.find(({ code }) => code === 'malformed');
  if (malformed !== undefined) return failure('a malformed reply', String(malformed.error), malformed);
  const checked = evaluate(whole);
  if (checked.verdict === 'fail' && checked.checked > 0) return checked;
  const idle = neverSucceeded(operations);
  const unread = readsNodes ? unreadNode(operations) : undefined;
  if (unread !== undefined) {
    const reason = `${unread.node} answered no final read, although the faults had ended: ${errorOf(unread)}`;
    return failure('an unanswered final read', reason, unread);
  }
  const why = idle ?? onlyEmptyReads(operations);
  return why === undefined ? checked : nothingChecked(why);
}

const isOk = ({ outcome }: Operation): boolean => outcome === 'ok';

const errorOf = ({ error = 'no reply' }: Operation): string =>
  typeof error === 'string' ? error : showJson(error);

/** Returns the last final read of a node, if that failed. A reader repeats its read until it gives up. */
const unreadNode = (operations: readonly Operation[]): Operation | undefined =>
  new Map(operations.filter(({ final }) => final).map((each) => [each.node, each]))
    .values()
    .find((last) => !isOk(last));

/** Maelstrom also demands a success of each kind of operation. */
function neverSucceeded(operations: readonly Operation[]): string | undefined {
  const all = Map.groupBy(operations, ({ f }) => f)
    .values()
    .find((same) => !same.some(isOk));
  return all && `no ${all[0]!.f} succeeded in ${formatCount(all.length, 'attempt')}: ${errorOf(all.at(-1)!)}`;
}

/** The weak isolation levels allow each transaction to read the initial state for ever. */
function onlyEmptyReads(operations: readonly Operation[]): string | undefined {
  const committed = operations.filter((each) => each.f === 'txn' && isOk(each));
  return committed.length === 0 || committed.some(({ output }) => readsOthers(output as Steps))
    ? undefined
    : 'no transaction read a value that another had written';
}

type Steps = readonly (readonly [f: string, key: Json, value: Json])[];

const readsOthers = (steps: Steps): boolean =>
  steps.some(
    ([f, , read]) =>
      f === 'r' &&
      (isList(read) ? read : [read]).some(
        (value) => value !== null && !steps.some((own) => own[0] !== 'r' && own[2] === value),
      ),
  );
