/**
 * Finds the counterpart of a message in an earlier run.
 *
 * The two runs differ, because something was removed. There is no exact correspondence between their messages, so
 * shrinking tries several, as DEMi does (Scott et al., "Minimizing Faulty Executions of Distributed Systems", 2016).
 */

import { put } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import type { Message } from '../../../model/message.js';
import { messageName } from '../../../sim/faults/message-names.js';
import type { Sent } from './steered-case.js';

/**
 * How to choose the counterpart among the messages of the same channel. `time` chooses the nearest in time, and `order`
 * the one at the same position. `content` chooses the nearest with equal content, or else the nearest. All three keep
 * the time at which a held message is released.
 *
 * `operation` matches by position among the messages that the same operation has caused, and otherwise works like
 * `content`. It suits programs, in which each operation has its own connections.
 */
export type Matching = 'content' | 'time' | 'order' | 'operation';

/** A channel consists of all messages with the same sender, receiver and name. */
export const channelOf = (from: string, to: string, message: Message): string =>
  `${from} ${to} ${messageName(message)}`;

export function matcher(
  messages: readonly Sent[],
  matching: Matching,
): (channel: string, message: Message, at: Instant, operation: Sent['operation']) => Sent | undefined {
  const channels = Map.groupBy(messages, ({ channel }) => channel);
  const altered = new Set(
    messages.flatMap((sent) => ((sent.until ?? sent.copyUntil) === undefined ? [] : sent.channel)),
  );
  const byContent = new Map<string, ReadonlyMap<string, readonly Sent[]>>();
  const counts = new Map<string, number>();
  const used = new Set<Sent>();
  const equalTo = (channel: string, message: Message) =>
    (
      byContent.get(channel) ??
      put(
        byContent,
        channel,
        Map.groupBy(channels.get(channel)!, (sent) => contentOf(sent.message)),
      )
    ).get(contentOf(message));
  const byOperation = Map.groupBy(matching === 'operation' ? messages : [], ({ operation }) => operation);
  return (channel, message, at, operation) => {
    if (!altered.has(channel)) return undefined;
    const own = operation && byOperation.get(operation);
    if (own !== undefined) {
      const next = own.find((sent) => sent.channel === channel && !used.has(sent));
      if (next !== undefined) used.add(next);
      return next;
    }
    const all = channels.get(channel)!;
    if (matching === 'order') return all[put(counts, channel, (counts.get(channel) ?? 0) + 1) - 1];
    let sent = nearest(all, at, used);
    // Comparing contents is slow, and is not needed as long as the run is unchanged.
    if (matching !== 'time' && sent.at !== at) sent = nearest(equalTo(channel, message) ?? all, at, used);
    used.add(sent);
    return sent;
  };
}

/** Finds the nearest message by bisection. Of simultaneous messages, it chooses the first that is not used yet. */
function nearest(all: readonly Sent[], at: Instant, used: ReadonlySet<Sent>): Sent {
  let i = 0;
  let end = all.length - 1;
  while (i < end) {
    const middle = (i + end) >> 1;
    if (all[middle]!.at < at) i = middle + 1;
    else end = middle;
  }
  if (i > 0 && at - all[i - 1]!.at < all[i]!.at - at) i--;
  while (all[i - 1]?.at === all[i]!.at) i--;
  while (used.has(all[i]!) && all[i + 1]?.at === all[i]!.at) i++;
  return all[i]!;
}

/** The fields of requests and replies whose values change when other operations are removed. */
const COUNTERS = new Set([
  'id',
  'firstId',
  'session',
  'sequence',
  'operationSeed',
  'parent',
  'left',
  'duplicated',
  'msg_id',
  'in_reply_to',
]);
/** Longer lists, such as logs, are compared only by their length. */
const ITEMS_MAX = 4;
const contents = new WeakMap<Message, string>();

function contentOf(message: Message): string {
  let content = contents.get(message);
  if (content === undefined) {
    content = JSON.stringify(message, (key, value) =>
      COUNTERS.has(key) ? undefined : Array.isArray(value) && value.length > ITEMS_MAX ? value.length : value,
    );
    contents.set(message, content);
  }
  return content;
}
