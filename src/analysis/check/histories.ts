/**
 * Checks expectations about the histories of one run: linearizability, consistency, session guarantees, staleness, and
 * the counting checkers.
 *
 * All expectations consider every operation on the objects that a client group uses. The linearizability checker is an
 * argument; if a checker crashes, the result is `inconclusive`.
 */

import { mapped, pushTo, sumOf } from '../../kernel/collect.js';
import { formatCount } from '../format.js';
import type { ExpectedCountingChecker } from '../history/counting-names.js';
import type { ConsistencyName, GuaranteeName, StalenessBound } from '../history/guarantee-names.js';
import type { Operation } from '../history/history.js';
import { isOwnKeys } from '../history/own-keys.js';
import { orderedVersions } from '../history/version-order.js';
import type { RunRecord } from '../run-record.js';
import { checkConsistency, checkStaleness } from './consistency.js';
import { asKafkaStep, wrongResultIn } from './counting/kafka/of-run.js';
import { checkCounting } from './counting.js';
import {
  type CheckedClients,
  type Evaluation,
  evaluation,
  type LinearizabilityCheck,
  type LinearizabilityOutcome,
  nothingChecked,
  type OperationRef,
} from './evaluation.js';
import { type Explaining, explainersOf } from './explainer.js';
import type { SessionResult } from './guarantee.js';
import { heldAtEnd } from './lost-updates/held.js';
import { jsonKey } from './objects/value.js';
import { checkSessionGuarantee } from './session-guarantees.js';
import { isRead } from './sessions/history.js';
import type { KnownOrder } from './sessions/order.js';
import { type Owned, sharedHistory, unseenWriter } from './sharing.js';
import { explainStalest, staleStore } from './staleness/explain.js';
import type { StaleRead } from './staleness.js';

export interface HistoryEvidence {
  readonly scenario: Explaining & { readonly clients: readonly CheckedClients[] };
  readonly record: Pick<RunRecord, 'clients' | 'faults' | 'contents' | 'orders' | 'observed'>;
}

export function evaluateLinearizable(
  client: string,
  evidence: HistoryEvidence,
  linearizable: LinearizabilityCheck,
): Evaluation {
  return evaluateHistory(client, evidence, ({ object }, history) =>
    linearizable(
      mapped(history, ({ operation }, id) => (operation.id === id ? operation : { ...operation, id })),
      object,
    ),
  );
}

/** Checks the sessions of one client group. The history includes other groups' operations on the same objects. */
export function evaluateSessions(
  guarantee: GuaranteeName,
  client: string,
  evidence: HistoryEvidence,
): Evaluation {
  const result = evaluateForGroup(client, evidence, (operations, { object }, of) =>
    checkSessionGuarantee(operations, guarantee, {
      object,
      of,
      server: incarnations(evidence.record.faults),
    }),
  );
  return guarantee === 'read-your-writes' ? unlessFewReads(result, client, evidence) : result;
}

/** `read-your-writes` passes only if at least this share of the reads follows a write of the same session. */
const CHECKED_READS_MIN = 0.01;

/** Prevents a pass if too few reads were checked. With many keys, clients rarely read a key that they have written. */
function unlessFewReads(
  result: Evaluation,
  client: string,
  { scenario, record }: HistoryEvidence,
): Evaluation {
  const { verdict, checked } = result;
  const { operations = [] } = record.clients.find(({ name }) => name === client) ?? {};
  const reads = sumOf(operations, ({ f, outcome }) => (isRead(f) && outcome === 'ok' ? 1 : 0));
  const isEmpty = verdict === 'fail' && checked === 0;
  if (!(verdict === 'pass' || isEmpty) || checked >= CHECKED_READS_MIN * reads) return result;
  const hasOwnKeys = isOwnKeys(scenario.clients.find(({ name }) => name === client)?.keys);
  const why =
    `${isEmpty ? 'none' : `only ${formatCount(checked)}`} of the ${formatCount(reads, 'read')} of ${client} followed a write to the same key in the same session` +
    (hasOwnKeys ? '' : '; check a small client group with keys: own instead');
  return isEmpty
    ? nothingChecked(why)
    : { ...result, verdict: 'inconclusive', value: undefined, reason: why, idle: 'nothing to check' };
}

/** Checks the operations of one client group. The history includes other groups' operations on the same objects. */
export function evaluateConsistency(
  name: ConsistencyName,
  client: string,
  evidence: HistoryEvidence,
): Evaluation {
  return evaluateForGroup(client, evidence, (operations, { object, target }, of) => {
    const held = heldAtEnd(evidence.record.contents.find(({ group }) => group === target));
    return checkConsistency(operations, name, { object, of, ...(held !== undefined && { held }) });
  });
}

/** Checks the staleness of one client group's reads. */
export function evaluateStaleness(
  bound: StalenessBound,
  client: string,
  evidence: HistoryEvidence,
): Evaluation {
  return evaluateForGroup(client, evidence, (operations, { object, target }, of) => {
    const order = orderOf(evidence, target);
    return checkStaleness(operations, bound, { object, of, ...(order !== undefined && { order }) });
  });
}

type Checker = (
  operations: readonly Operation[],
  group: CheckedClients,
  of: (operation: Operation) => boolean,
) => SessionResult & Partial<Pick<Evaluation, 'observed' | 'value'>>;

function evaluateForGroup(client: string, evidence: HistoryEvidence, evaluate: Checker): Evaluation {
  return evaluateHistory(client, evidence, (group, history) => {
    const owners = new Map(history.map(({ operation, client: owner }) => [operation, owner]));
    const operations = history.map(operationOf);
    const result = evaluate(operations, group, (operation) => owners.get(operation) === client);
    return { ...withIndices(result, operations), observed: result.observed, value: result.value };
  });
}

/** Runs a counting checker (see `counting.ts`) on the objects that a client group uses. */
export function evaluateCounting(
  checker: ExpectedCountingChecker,
  client: string,
  evidence: HistoryEvidence,
): Evaluation {
  return evaluateHistory(client, evidence, ({ workload }, history): Outcome => {
    // The history of a workload already has Jepsen's form, and its own final reads.
    const isComplete = workload !== undefined;
    const isPlainLog = checker === 'kafka' && !isComplete;
    const own =
      checker === 'pn-counter' && !isComplete ? withFinal(history, client) : history.map(operationOf);
    const explanation = isPlainLog ? wrongResultIn(own) : undefined;
    if (explanation !== undefined) return { verdict: 'inconclusive', checked: 0, explanation, window: [] };
    const operations = isPlainLog ? own.map(asKafkaStep) : own;
    const result = checkCounting(operations, checker, { seeks: isPlainLog, isComplete });
    const [failure] = result.failures;
    const outcome = withIndices({ ...result, ...(failure !== undefined && { failure }) }, operations);
    return { ...outcome, isIdle: result.verdict === 'inconclusive' && result.isIdle };
  });
}

/** Converts a result so that it refers to operations by their index in the history. */
function withIndices(
  { verdict, checked, reason = '', failure }: SessionResult,
  operations: readonly Operation[],
): LinearizabilityOutcome {
  const places = new Map(operations.map((operation, i) => [operation, i]));
  const window = failure?.window.map((operation) => places.get(operation)!) ?? [];
  return { verdict, checked, explanation: failure?.explanation ?? reason, window };
}

const operationOf = ({ operation }: Owned): Operation => operation;

/** Marks the group's reads as final if they began after all other operations had completed. */
function withFinal(history: readonly Owned[], client: string): readonly Operation[] {
  const changes = history.filter(({ operation: { f, end } }) => f !== 'read' && Number.isFinite(end));
  const settled = changes.reduce((latest, { operation: { end } }) => Math.max(latest, end), -1);
  return history.map(({ operation, client: owner }) =>
    owner === client && operation.f === 'read' && operation.start > settled
      ? { ...operation, final: true }
      : operation,
  );
}

/** The order in which the versions of a key took effect, as reported by the nodes. */
function orderOf(evidence: HistoryEvidence, target: string): KnownOrder | undefined {
  const { record } = evidence;
  const [source = target] = explainers(evidence).flatMap((each) => each.versionSource?.(record) ?? []);
  const own = record.orders.find(({ group }) => group === source);
  if (own === undefined) return undefined;
  const byKey = new Map(orderedVersions(own).map(({ key, values }) => [jsonKey(key), values]));
  return (key) => byKey.get(jsonKey(key ?? null));
}

/** Returns the families' explainers, or none if the run did not record the version order, which they need. */
const explainers = ({ scenario, record }: HistoryEvidence) =>
  record.orders.length === 0 ? [] : explainersOf(scenario);

/** Names the cause of a stale read: a family's component, such as a cache, or else the store that served the read. */
function causesOf(stale: StaleRead, evidence: HistoryEvidence): string {
  const { record } = evidence;
  const storeDuring = staleStore(stale, record.orders);
  const causes = explainers(evidence).map((each) => each.staleRead?.(stale, record, storeDuring) ?? '');
  return causes.join('') || storeDuring(stale.read.invokedAt, stale.read.completedAt!);
}

/** Names the incarnation of the node that served an operation, because a node may lose data in a crash. */
function incarnations(faults: RunRecord['faults']): (operation: Operation) => string | undefined {
  const crashes = new Map<string, number[]>();
  for (const { kind, from, nodes } of faults) {
    if (kind !== 'crash') continue;
    for (const node of nodes) pushTo(crashes, node, from);
  }
  return ({ node, completedAt = 0 }) => {
    const before = node === undefined ? undefined : crashes.get(node);
    return before === undefined ? node : `${node} ${before.filter((at) => at <= completedAt).length}`;
  };
}

type Outcome = LinearizabilityOutcome & {
  readonly observed?: string | undefined;
  readonly value?: number | undefined;
  readonly isIdle?: boolean | undefined;
};

function evaluateHistory(
  client: string,
  { scenario, record }: HistoryEvidence,
  check: (group: CheckedClients, history: readonly Owned[]) => Outcome,
): Evaluation {
  const group = scenario.clients.find(({ name }) => name === client);
  const own = record.clients.find(({ name }) => name === client);
  if (group === undefined || own === undefined) return nothingChecked(`there is no client group ${client}`);
  if (own.operations.length === 0) return nothingChecked(`${client} performed no operations`);
  const history = sharedHistory(group, scenario.clients, record.clients);
  try {
    const outcome = check(group, history);
    if (outcome.checked === 0 && outcome.verdict === 'pass')
      return nothingChecked(outcome.explanation || `no operation of ${client} could be checked`);
    // If no operation succeeded, any order explains the history.
    if (outcome.verdict === 'pass' && !history.some(({ operation }) => operation.outcome === 'ok'))
      return nothingChecked(`no operation of ${client} succeeded`);
    const window = outcome.window.map((id): OperationRef => {
      const { client: owner, operation } = history[id]!;
      return { client: owner, id: operation.id };
    });
    const seen = outcome.observed ?? formatCount(outcome.checked, 'operation');
    const opensWith = outcome.observed === undefined ? 'checked' : undefined;
    const parts = { opensWith, value: outcome.value } as const;
    if (outcome.verdict === 'pass') return evaluation('pass', seen, outcome.checked, parts);
    if (outcome.isIdle)
      return evaluation('inconclusive', seen, outcome.checked, {
        ...parts,
        reason: outcome.explanation,
        idle: 'nothing to check',
      });
    const suspects = outcome.window.map((id) => history[id]!.operation);
    const unseen = outcome.verdict === 'fail' ? unseenWriter(client, suspects, record.clients) : undefined;
    if (unseen !== undefined)
      return evaluation('inconclusive', seen, outcome.checked, { opensWith, reason: unseen });
    const stale =
      outcome.verdict === 'fail'
        ? explainStalest(
            suspects,
            history.map(({ operation }) => operation),
            {
              object: group.object,
              // Only the expectation `staleness` has a value.
              isReported: outcome.value !== undefined,
              faults: record.faults,
              order: orderOf({ scenario, record }, group.target),
              causesOf: (read) => causesOf(read, { scenario, record }),
            },
          )
        : undefined;
    const { text, culprit } = stale ?? {};
    const finding = [outcome.explanation, text].filter(Boolean).join(' ');
    const why = culprit
      ? { reason: `${finding} ${culprit}`, stale: { finding, culprit } }
      : { reason: finding };
    return evaluation(outcome.verdict, seen, outcome.checked, { ...parts, ...why, window });
  } catch (error) {
    const reason = `the checker crashed: ${error instanceof Error ? error.message : String(error)}`;
    return evaluation('inconclusive', reason, 0, { reason });
  }
}
