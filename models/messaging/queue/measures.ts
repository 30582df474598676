/** What a queue measures. Times follow the clocks of its nodes. */
import {
  count,
  duration,
  elapsed,
  type Instant,
  type Monitor,
  share,
  type Watched,
} from '../../../src/model/index.js';
import type { Letter } from './machine/commands.js';
import { lengthOf, type Queue } from './machine/state.js';
import type { Broker } from './types.js';

export const measures = {
  done: elapsed(duration('time from publishing to the acknowledgement')),
  wait: elapsed(duration('time from publishing to the first delivery')),
  length: count('length of the longest subscription after a publish'),
  redelivered: share('deliveries flagged as redelivered'),
};

type Recorder = Pick<Watched<Broker>, 'measure'>;

export function measureAge(
  to: Recorder,
  name: 'done' | 'wait',
  queue: Queue,
  letter: Letter,
  now: Instant,
): void {
  const { measured } = queue.setup.params;
  if (measured.length === 0 || measured.includes(letter.f))
    to.measure(name, Math.max(0, now - letter.publishedAt));
}

export function measureLength(to: Recorder, queue: Queue): void {
  let length = 0;
  for (const subscription of queue.subscriptions) length = Math.max(length, lengthOf(queue, subscription));
  to.measure('length', length);
}

/** Messages that are left at the end count with their age, or a queue that stands still would look fast. */
export function monitor(group: Watched<Broker>): Monitor<Broker> {
  let queue: Queue | undefined;
  let end = 0;
  return {
    after(_node, state, now) {
      if (state.role === 'leader') queue = state.queue;
      end = now;
      return undefined;
    },
    ended() {
      if (queue === undefined || queue.setup.seats.size === 0) return;
      for (const { items } of queue.subscriptions)
        for (const { letter, deliveries } of items.values()) {
          measureAge(group, 'done', queue, letter, end);
          if (deliveries === 0) measureAge(group, 'wait', queue, letter, end);
        }
    },
  };
}
