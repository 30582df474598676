/**
 * The four session guarantees, for stores with lagging replicas (D. Terry et al., PDIS 1994).
 *
 * - read-your-writes: a read sees the acknowledged earlier writes of its session;
 * - monotonic-reads: a read sees what its session has seen before;
 * - monotonic-writes: the writes of a session take effect in order, and a server that has one also has the earlier
 *   ones;
 * - writes-follow-reads: a server that has a write also has every write that the writing session had seen before.
 *
 * The check applies to registers (read, write, cas) and lists (append, read) whose written values are unique. It ignores
 * other operations. Each process of the history is one session. An operation with an unknown outcome may or may not have
 * taken effect. The check takes linear time.
 *
 * Every reported violation is real. `order.ts` determines the order of writes. A session's own writes to one key count
 * as ordered, so a session that writes 1, writes 2 and then reads 1 has missed its own write.
 *
 * The check can miss violations in three ways:
 *
 * - Nothing in the history proves that a read is stale, because the writers never read each other's values.
 * - Writes-follow-reads considers only one preceding read.
 * - For registers, the order of two writes is visible only if one server returns both (see `servers.ts`).
 */
import type { GuaranteeName } from '../history/guarantee-names.js';
import type { Operation } from '../history/history.js';
import { type GuaranteeOptions, type SessionResult, undecided, violated } from './guarantee.js';
import { addConstraints, type ConstraintContext, versionsOf } from './sessions/constraints.js';
import { explainCycle, explainGap, explainMissing } from './sessions/explain.js';
import { createGraph } from './sessions/graph.js';
import { overlapping, readHistory } from './sessions/history.js';
import { readLists } from './sessions/lists.js';
import { findMissing } from './sessions/missing.js';
import { type KnownOrder, orderVersions } from './sessions/order.js';
import { gapOfServer } from './sessions/servers.js';
import { withWitness } from './witness.js';

export interface SessionOptions extends GuaranteeOptions {
  /** The order in which the writes of a key took effect, if known. Otherwise the order is inferred from the history. */
  readonly order?: KnownOrder;
  /**
   * Names the server that responded. The name must change if the server may have lost data. Defaults to the operation's
   * node.
   */
  readonly server?: (operation: Operation) => string | undefined;
}

/** Checks operations, which must be sorted by invocation. */
export const checkSessionGuarantee = (
  operations: readonly Operation[],
  guarantee: GuaranteeName,
  options: SessionOptions,
): SessionResult => withWitness(operations, (part) => checkSessions(part, guarantee, options));

function checkSessions(
  operations: readonly Operation[],
  guarantee: GuaranteeName,
  options: SessionOptions,
): SessionResult {
  const { object, of = () => true, server = ({ node }: Operation) => node } = options;
  const isList = object === 'list-append';
  const history = readHistory(operations, options);
  if (history.overlap !== undefined) return undecided(overlapping(history, history.overlap));
  const evaluatedOf = (operation: number) => of(operations[operation]!);
  const lists = isList ? readLists(history) : undefined;
  const graph = createGraph(versionsOf(history) + operations.length);
  const ownOrder = guarantee === 'read-your-writes' || guarantee === 'monotonic-reads';
  const order = orderVersions(history, graph, { lists, known: options.order, ownOrder });
  const constraints: ConstraintContext = {
    history,
    order,
    graph,
    divergent: lists?.divergent ?? [],
    of: evaluatedOf,
  };
  const checked = addConstraints(guarantee, constraints);
  const explaining = { history, guarantee, object };
  const cycle = graph.contradiction((operation) => operations[operation]!.end);
  if (cycle !== undefined) return violated(checked, explainCycle(explaining, cycle));
  const missing = lists === undefined ? 'nothing' : findMissing(history, lists, guarantee, evaluatedOf);
  if (missing === 'ran out')
    return undecided(
      'the check exceeded its budget, because too many reads diverge from the longest read of their list',
    );
  if (missing !== 'nothing') return violated(checked, explainMissing(explaining, missing));
  if (ownOrder) return { verdict: 'pass', checked };
  const gap = gapOfServer(history, order, guarantee, {
    server: (i) => server(operations[i]!),
    of: evaluatedOf,
  });
  return gap === undefined ? { verdict: 'pass', checked } : violated(checked, explainGap(explaining, gap));
}
