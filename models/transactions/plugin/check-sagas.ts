/** Checks sagas: compares the outcome at the coordinator with the effects that are left at the participants. */

import { type Duration, formatDuration } from '../../../src/model/index.js';
import { type Evaluation, evaluation, nothingChecked, type RunRecord } from '../../../src/plugin.js';
import { calmAt, formatCount, formatInstant, jsonKey } from '../../../src/plugin-private.js';
import type { SagaRecord } from './sagas.js';

/**
 * Checks that each saga ends with the effects of all its steps or of no step (Garcia-Molina and Salem, 1987, §1). The
 * saga must end at most `within` after its start or the end of the last fault, whichever is later.
 */
export function evaluateEnds(
  group: string,
  within: Duration,
  sagas: readonly SagaRecord[],
  { faults, endedAt }: Pick<RunRecord, 'faults' | 'endedAt'>,
): Evaluation {
  const own = sagas.filter(({ coordinator }) => coordinator === group);
  if (own.length === 0) return nothingChecked(`${group} began no saga`);
  const reporting = new Set(sagas.flatMap(({ effects }) => effects.map((each) => each.group)));
  const injected = faults.filter(({ nodes }) => nodes.length > 0);
  const healedAt = Math.max(0, ...injected.map(calmAt));
  const dueAt = ({ beganAt }: SagaRecord) => Math.max(beganAt, healedAt) + within;
  const late = `had not ended ${formatDuration(within)} after ${healedAt > 0 ? 'both its start and the end of the last fault' : 'its start'}`;
  const evaluated = evaluateEach(own, (saga) =>
    (saga.endedAt ?? endedAt) > dueAt(saga) ? late : partial(saga, reporting),
  );
  const open = own.filter((saga) => saga.endedAt === undefined).length;
  if (evaluated.verdict !== 'pass') return evaluated;
  if (open === 0 || dueAt(own[0]!) < endedAt)
    return evaluation('pass', evaluated.observed, own.length - open);
  const reason = `${formatCount(open, 'saga')} still open, but the run did not continue for ${formatDuration(within)} without faults`;
  return evaluation('inconclusive', reason, own.length - open, { reason, idle: 'too short' });
}

function partial(saga: SagaRecord, reporting: ReadonlySet<string>): string | undefined {
  const { endedAt, completed, isCompensated, groups } = saga;
  if (endedAt === undefined) return undefined;
  if (isCompensated && completed.length > 0) return 'was both completed and compensated';
  const wrong = groups.find((group) => reporting.has(group) && (netOf(saga, group) === 0) !== isCompensated);
  if (wrong === undefined) {
    const repeated = groups.find((group) => effectAt(saga, group)?.isRepeated);
    return repeated && `took effect more than once at ${repeated}`;
  }
  return isCompensated
    ? `was compensated, but left an effect at ${wrong}`
    : `was completed without an effect at ${wrong}`;
}

/** Checks that each completed saga has paid exactly its amount, and that each compensated saga has paid nothing. */
export function evaluatePayments(ledger: string, sagas: readonly SagaRecord[]): Evaluation {
  const ended = sagas.filter(({ groups, endedAt }) => groups.includes(ledger) && endedAt !== undefined);
  if (ended.length === 0) return nothingChecked(`no saga that involves ${ledger} ended during the run`);
  return evaluateEach(ended, (saga) => {
    const net = netOf(saga, ledger);
    const moved = `${ledger} ${net < 0 ? `paid out ${-net}` : `charged ${net}`}`;
    if (saga.isCompensated && net !== 0) return `was compensated, but ${moved}`;
    const order = saga.completed.find(({ amount }) => amount !== net);
    return order && `confirmed an order of ${order.amount}, but ${moved}`;
  });
}

/** No item has more completed sagas than its stock. */
export function evaluateSales(stock: string, sagas: readonly SagaRecord[]): Evaluation {
  const sold = sagas.filter(({ groups, completed }) => groups.includes(stock) && completed.length > 0);
  if (sold.length === 0) return nothingChecked(`no saga that involves ${stock} completed during the run`);
  if (sold.every((saga) => effectAt(saga, stock)?.limit === Infinity))
    return nothingChecked(
      `${stock} has unlimited stock and cannot oversell; set its parameter "available" to a number`,
    );
  const seen = formatCount(sold.length, 'sale');
  for (const sales of Map.groupBy(sold, ({ completed }) => jsonKey(completed[0]!.key)).values()) {
    const limit = sales.flatMap(({ effects }) => effects).find(({ group }) => group === stock)?.limit ?? 0;
    if (sales.length <= limit) continue;
    const over = sales.toSorted((a, b) => a.endedAt! - b.endedAt!)[limit]!;
    const suspect = sales.find((saga) => netOf(saga, stock) < 1) ?? over;
    const item = JSON.stringify(over.completed[0]!.key);
    const reason = `item ${item} has a stock of ${formatCount(limit)}, but ${formatCount(sales.length)} were sold. Saga ${suspect.id} ${timelineOf(suspect)}`;
    return evaluation('fail', seen, sold.length, { reason, at: over.endedAt });
  }
  return evaluation('pass', seen, sold.length);
}

const effectAt = ({ effects }: SagaRecord, group: string) => effects.findLast((each) => each.group === group);

const netOf = (saga: SagaRecord, group: string): number => effectAt(saga, group)?.net ?? 0;

function evaluateEach(
  sagas: readonly SagaRecord[],
  problemOf: (saga: SagaRecord) => string | undefined,
): Evaluation {
  const seen = formatCount(sagas.length, 'saga');
  const wrong = sagas.filter((saga) => problemOf(saga) !== undefined);
  const [first] = wrong;
  if (first === undefined) return evaluation('pass', seen, sagas.length);
  return evaluation('fail', `${formatCount(wrong.length)} of ${seen}`, sagas.length, {
    reason: `saga ${first.id} ${problemOf(first)}. It ${timelineOf(first)}`,
    at: first.endedAt && Math.max(first.endedAt, first.effects.at(-1)?.at ?? 0),
  });
}

function timelineOf({ beganAt, endedAt, effects }: SagaRecord): string {
  const end = endedAt === undefined ? '' : ` and ended at ${formatInstant(endedAt)}`;
  const nets = effects.map(({ group, net, at }) => `${group} ${net} at ${formatInstant(at)}`);
  return `began at ${formatInstant(beganAt)}${end}; its net effects: ${nets.join(', ') || 'none'}.`;
}
