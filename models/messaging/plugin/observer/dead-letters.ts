/**
 * Tracks dead letters through later queues, so that a loss or an endless cycle there is attributed to the first queue.
 */

import { fateOf, greatest, type MessageHistory, type Onward } from '../../../../src/plugin-private.js';
import type { Flow } from '../history-types.js';

/** Sets `onward` on each dead letter that a later queue lost, dropped or sent round a cycle. */
export function followDeadLetters<F extends Flow>(flows: readonly F[]): readonly F[] {
  const moves = new Set(flows.flatMap(({ messages }) => messages.flatMap(({ moves = [] }) => moves)));
  if (moves.size === 0) return flows;
  const arrivals = Map.groupBy(
    flows.flatMap(({ messages, down }) =>
      messages.flatMap((message) =>
        message.publishes.filter((each) => moves.has(each)).map((move) => ({ move, message, down })),
      ),
    ),
    ({ move }) => move,
  );

  function onwardOf(start: MessageHistory, isConsumed: boolean): Onward | undefined {
    const copies = new Set([start]);
    let hasReturned = false;
    for (const { moves = [] } of copies)
      for (const move of moves) {
        const next = arrivals.get(move);
        // Stop following the message if the target is not a broker, or is down and may have the message on disk.
        if (next === undefined || next.some(({ down }) => down !== undefined)) return undefined;
        for (const { message } of next) copies.add(message);
        hasReturned ||= next.some(({ message }) => message === start);
      }
    const all = [...copies];
    if (all.some(isSettled)) return undefined;
    const last = greatest(
      all.flatMap(({ moves = [] }) => moves),
      ({ sent }) => sent.position,
    )!;
    if (all.some(({ held }) => held)) return hasReturned && isConsumed ? { fate: 'held', last } : undefined;
    const dropped = greatest(
      all.flatMap(({ dropped }) => dropped ?? []),
      ({ position }) => position,
    );
    return dropped === undefined ? { fate: 'missing', last } : { fate: 'dropped', last, dropped };
  }

  return flows.map((flow) => ({
    ...flow,
    messages: flow.messages.map((each) =>
      each.moves === undefined ? each : { ...each, onward: onwardOf(each, flow.consumers.length > 0) },
    ),
  }));
}

/** Whether a consumer has acknowledged or rejected the message, or the broker keeps it as a dead letter. */
function isSettled(message: MessageHistory): boolean {
  const fate = fateOf(message);
  return fate === 'acknowledged' || fate === 'rejected' || (fate === 'dead' && message.moves === undefined);
}
