/**
 * Spans, which form the trace of one operation.
 *
 * A `call` span contains attempts and perhaps a fallback. An `attempt` contains a `visit` (a server span) for each node
 * that handles the request. A visit contains `step` spans for waiting and working, and further calls. See B. Sigelman
 * et al., "Dapper, a Large-Scale Distributed Systems Tracing Infrastructure", 2010.
 */

import type { Part, SpanRow } from '../../analysis/results/system.js';
import type { Instant } from '../../kernel/time.js';
import type { Reply } from '../../model/message.js';
import type { Node } from '../world/node.js';

export type Outcome = SpanRow['outcome'];

/**
 * A place where a request spends time, such as a queue or a network link. Hops are unique objects and can be map keys.
 */
export interface Hop {
  readonly hop: string;
  /** A node group or an edge. */
  readonly at: string;
  readonly part: Part;
}

/** Why the root of a trace was chosen. */
export interface Choice {
  /** The number of operations that the trace represents. It is 0 if the trace is needed only for export or for a journey. */
  readonly weight: number;
  /** Its number among the candidates for export. */
  readonly serial: number | undefined;
}

export const UNWEIGHTED: Choice = { weight: 0, serial: undefined };

export class Span<Place = unknown> {
  /** For a visit, the id of its request. For a call, a serial number. */
  id = 0;
  /** The end time of the span, or `Infinity` while the span is open. */
  to: Instant = Infinity;
  outcome: Outcome = 'unfinished';
  error: string | undefined = undefined;
  /** The child spans form a list in order of start time, which is linked backwards from `last`. */
  first: Span | undefined = undefined;
  last: Span | undefined = undefined;
  /** The previous child of the same parent. */
  before: Span | undefined = undefined;
  /** For a call or an attempt, whether a request has been sent. */
  sent = false;
  /** Number of children that were dropped to save memory. */
  omitted = 0;
  /** If this attempt timed out, the time after its last child span is attributed to this hop ("no response"). */
  silence: Hop | undefined = undefined;

  /**
   * @param hop the place to which the time outside all child spans is attributed
   * @param place the hops of the span's edge or group
   */
  constructor(
    readonly kind: SpanRow['kind'],
    public name: string,
    readonly node: Node,
    public hop: Hop,
    readonly from: Instant,
    readonly parent: Span | undefined,
    public place: Place,
    public choice: Choice = parent?.choice ?? UNWEIGHTED,
  ) {
    parent?.append(this);
  }

  append(child: Span): void {
    child.before = this.last;
    this.first ??= child;
    this.last = child;
  }

  end(at: Instant, outcome: Outcome = 'ok', error?: string): void {
    this.to = at;
    this.outcome = outcome;
    if (hasFailed(this)) this.error = error ?? 'no response';
  }
}

export const stepOf = (parent: Span, hop: Hop, from: Instant, node = parent.node): Span =>
  new Span('step', hop.hop, node, hop, from, parent, undefined);

/** Returns the child spans in order of start time. */
export function childrenOf({ last }: Span): Span[] {
  const children: Span[] = [];
  for (let child = last; child !== undefined; child = child.before) children.push(child);
  return children.reverse();
}

export const isOpen = ({ to }: Span): boolean => to === Infinity;

export const hasFailed = ({ outcome }: Span): boolean =>
  outcome === 'failed' || outcome === 'timeout' || outcome === 'unfinished';

/** A negative response (`no`) and a redirect count as successful. */
export const outcomeOf = ({ status, degraded }: Pick<Reply, 'status' | 'degraded'>): Outcome =>
  status === 'fail' || status === 'unknown' ? 'failed' : degraded ? 'degraded' : 'ok';

/** Whether `call` is the model's own retry of a failed call, as in a load balancer. */
export function repeatsEarlier(call: Span): boolean {
  if (call.parent?.kind !== 'visit') return false;
  let before = call.parent.last;
  while (before !== undefined && (before === call || before.kind !== 'call')) before = before.before;
  return before?.hop === call.hop && before.name === call.name && !isOpen(before) && hasFailed(before);
}

/** Whether any upstream caller has stopped waiting for this span. */
export function isAbandoned({ parent }: Span): boolean {
  for (let above = parent; above !== undefined; above = above.parent)
    if (above.outcome === 'cancelled' || (!isOpen(above) && hasFailed(above))) return true;
  return false;
}
