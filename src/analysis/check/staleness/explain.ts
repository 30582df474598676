/** Describes the most stale read of a violation, the node that served it, and any fault on that node. */

import type { Instant } from '../../../kernel/time.js';
import { formatCount, formatDuration, formatInstant } from '../../format.js';
import { GUARANTEE_OBJECTS } from '../../history/guarantee-names.js';
import type { Operation } from '../../history/history.js';
import type { OrderRecord } from '../../history/version-order.js';
import type { FaultRecord } from '../../run-record.js';
import type { StoreDuring } from '../explainer.js';
import { overAt } from '../healing.js';
import { sameJson } from '../objects/value.js';
import type { KnownOrder } from '../sessions/order.js';
import { measureStaleness, type StaleRead } from '../staleness.js';

export interface StaleReadContext {
  readonly object: string;
  readonly faults: readonly FaultRecord[];
  readonly order: KnownOrder | undefined;
  /** Returns additional sentences about the read, each preceded by a space. */
  readonly causesOf?: (read: StaleRead) => string;
  /** Set if the read and its staleness have already been described, so that only the causes need to be added. */
  readonly isReported?: boolean;
}

/**
 * Describes the stalest read, or returns `undefined` if no read was stale. For example: `The read was stale by 340
 * ms (2 versions), served by db/3, cut off since 12.1 s.`
 */
export function explainStalest(
  suspects: readonly Operation[],
  operations: readonly Operation[],
  { object, faults, order, causesOf = () => '', isReported }: StaleReadContext,
): { readonly text: string; readonly culprit: string } | undefined {
  if (!GUARANTEE_OBJECTS.some((known) => known === object)) return undefined;
  const shown = new Set(suspects);
  const { stale } = measureStaleness(operations, {
    object,
    of: (operation) => shown.has(operation),
    ...(order !== undefined && { order }),
  });
  const [first] = stale;
  if (first === undefined) return undefined;
  const worst = stale.reduce((a, b) => (b.time > a.time ? b : a), first);
  const { read } = worst;
  const by = read.node === undefined ? '' : `, served by ${read.node}`;
  const what = read.output === null ? 'nothing' : JSON.stringify(read.output);
  const fault = faultOn(read.node, faults, worst);
  const text = isReported
    ? fault && `The response came from ${read.node ?? 'a node'}${fault}.`
    : `The read of ${what.length > 40 ? `${what.slice(0, 39)}…` : what} at ${formatInstant(read.invokedAt)} was stale by ` +
      `${formatDuration(worst.time)} (${formatCount(worst.versions, 'version')})${by}${fault}.`;
  return { text, culprit: causesOf(worst).trim() };
}

/**
 * Names the store node that returned the stale value after the write was acknowledged, if clients reach the store
 * through other groups.
 */
export const staleStore =
  ({ read, missed }: StaleRead, orders: readonly OrderRecord[]): StoreDuring =>
  (from, to) => {
    const acknowledged = missed.completedAt!;
    const found = orders
      .flatMap(({ served = [] }) => served.filter(({ at }) => at >= Math.max(from, acknowledged) && at <= to))
      .find(({ key, value }) => sameJson(key, read.key ?? null) && sameJson(value, read.output));
    if (found === undefined || found.node === read.node) return '';
    const after = formatDuration(found.at - acknowledged);
    return ` The old value came from ${found.node}, which did not have the write ${after} after it was acknowledged.`;
  };

/** Finds the last fault on the node in the period in which it fell behind, or else the last fault on any node. */
function faultOn(
  node: string | undefined,
  faults: readonly FaultRecord[],
  { read, missed }: StaleRead,
): string {
  const during = faults.filter(
    (fault) => fault.from <= (read.completedAt ?? read.invokedAt) && overAt(fault) >= missed.invokedAt,
  );
  const own = during.findLast(({ nodes }) => node !== undefined && nodes.includes(node));
  if (own !== undefined) return `, ${describeFault(own, read.invokedAt)}`;
  const other = during.at(-1);
  if (other === undefined) return '';
  if (other.to < read.invokedAt) return `, after ${other.text} (which ended at ${formatInstant(other.to)})`;
  return `, while ${other.text} was active (since ${formatInstant(other.from)})`;
}

const DESCRIPTIONS: ReadonlyMap<string, string> = new Map([
  ['partition', 'cut off'],
  ['hold', 'held back'],
  ['pause', 'paused'],
  ['crash', 'down'],
  ['slow', 'slowed down'],
  ['delay', 'delayed'],
]);

function describeFault({ kind, text, from, to }: FaultRecord, at: Instant): string {
  const description = DESCRIPTIONS.get(kind) ?? `under ${text}`;
  const until =
    to < at ? `from ${formatInstant(from)} to ${formatInstant(to)}` : `since ${formatInstant(from)}`;
  return `${description} ${until}`;
}
