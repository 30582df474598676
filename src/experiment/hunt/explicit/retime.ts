/** Moves all events of a steered case in time. */

import type { Instant } from '../../../kernel/time.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import { withText } from '../candidates/refer.js';
import { LOST, type Steered } from './steered-case.js';

/** @param map converts an old time to its new time, and must preserve the order of times */
export function retimed(steered: Steered, map: (time: Instant) => Instant): Steered {
  const { scenario, messages, pins } = steered;
  const moved = (time: Instant): Instant => (time === LOST ? time : map(time));
  const duration = moved(scenario.duration - 1) + 1;
  const clients = scenario.clients.map((group) => {
    const schedule = group.schedule?.map((each) => ({ ...each, at: moved(each.at) }));
    return schedule === undefined
      ? { ...group, until: Math.min(group.until, duration) }
      : scheduled({ ...group, until: duration }, schedule);
  });
  const faults = scenario.faults.map(({ at, duration, action }) =>
    withText({ at: moved(at), duration: duration && Math.max(1, moved(at + duration) - moved(at)), action }),
  );
  return {
    ...steered,
    scenario: { ...scenario, duration, clients, faults },
    messages: messages.map(({ at, until, copyUntil, ...rest }) => ({
      ...rest,
      at: moved(at),
      until: until && moved(until),
      copyUntil: copyUntil && moved(copyUntil),
    })),
    pins: pins && { ...pins, fired: new Map([...pins.fired].map(([timer, all]) => [timer, all.map(moved)])) },
  };
}
