/**
 * The four session guarantees, for stores with lagging replicas (D. Terry et al., PDIS 1994).
 *
 * - read-your-writes: a read sees the acknowledged earlier writes of its session;
 * - monotonic-reads: a read sees what its session has seen before;
 * - monotonic-writes: the writes of a session take effect in order, and a server that has one also has the earlier
 *   ones;
 * - writes-follow-reads: a server that has a write also has every write that the writing session had seen before.
 *
 * For registers (read, write, cas) and lists (append, read) whose written values are unique; other operations are
 * ignored. An operation with an unknown outcome may or may not have taken effect, a failed one did not. A session is a
 * process of the history.
 *
 * Sound: no store that provides the guarantee can produce a violation, and linearizable histories have none. `order.ts`
 * determines the order of writes. For reads, a session's own writes to one key count as ordered: a session that writes
 * 1, then 2, and reads 1 has not seen its own write.
 * Not complete: a stale read is not found if nothing shows that it is stale (two sessions that wrote without having
 * read each other's values); writes-follow-reads considers only one preceding read; and for registers, the order of
 * writes is visible only if one server shows two of them (`servers.ts`). Linear time.
 */
import type { GuaranteeName } from '../history/guarantee-names.js';
import type { Operation } from '../history/history.js';
import { broken, type GuaranteeOptions, type SessionResult, undecided } from './guarantee.js';
import { explainCircle, explainGap, explainMissing } from './sessions/explain.js';
import { createGraph } from './sessions/graph.js';
import { overlapping, readHistory } from './sessions/history.js';
import { readLists } from './sessions/lists.js';
import { findMissing } from './sessions/missing.js';
import { type KnownOrder, orderVersions } from './sessions/order.js';
import { gapOfServer } from './sessions/servers.js';
import { versionsOf, type Wanting, wantOrder } from './sessions/wanted.js';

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
export function checkSessionGuarantee(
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
  const wanting: Wanting = { history, order, graph, odd: lists?.odd ?? [], of: evaluatedOf };
  const checked = wantOrder(guarantee, wanting);
  const explaining = { history, guarantee, object };
  const circle = graph.contradiction((operation) => operations[operation]!.end);
  if (circle !== undefined) return broken(checked, explainCircle(explaining, circle));
  const missing = lists === undefined ? 'nothing' : findMissing(history, lists, guarantee, evaluatedOf);
  if (missing === 'ran out') return undecided('too many reads are not prefixes of the longest read');
  if (missing !== 'nothing') return broken(checked, explainMissing(explaining, missing));
  if (ownOrder) return { verdict: 'pass', checked };
  const gap = gapOfServer(history, order, guarantee, {
    server: (i) => server(operations[i]!),
    of: evaluatedOf,
  });
  return gap === undefined ? { verdict: 'pass', checked } : broken(checked, explainGap(explaining, gap));
}
