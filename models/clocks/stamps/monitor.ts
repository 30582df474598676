/** Checks each clock's invariants against the true order of events, and records the measures. */
import type { Instant, Monitor, MonitoredGroup, NodeId, Violation } from '../../../src/model/index.js';
import type { Clock, ClockOf, Rule, Stamp } from './clocks.js';
import { measureEvent } from './measures.js';
import { type Known, TESTS, type Test } from './rules.js';
import { createTruth, type TrueEvent } from './truth.js';
import type { Stamps, State } from './types.js';

/** To find concurrent pairs, each new event is compared with this many recent events. */
const RECENT_MAX = 32;

type Name = (node: NodeId) => string;

export const monitor =
  (clockOf: ClockOf) =>
  ({ members, name, check, measure }: MonitoredGroup<Stamps>): Monitor<Stamps> => {
    const truth = createTruth(members);
    const responses = new Map<NodeId, number>();
    let known: Known = { truth, recent: [], acknowledged: undefined, maxAcknowledged: undefined };

    function evaluate(clock: Clock<Stamp>, it: TrueEvent): Violation<Rule> | undefined {
      let found: Violation<Rule> | undefined;
      for (const rule of clock.keeps)
        for (const test of TESTS[rule](clock, it, known))
          found ??= check(rule, test.holds, () => explain(it, test, name));
      return found;
    }

    function checkResponse(clock: Clock<Stamp>, write: TrueEvent, state: State, now: Instant): void {
      const { maxAcknowledged = write } = known;
      const isLater = clock.isBefore(maxAcknowledged.event.stamp, write.event.stamp);
      known = { ...known, acknowledged: write, maxAcknowledged: isLater ? write : maxAcknowledged };
      // The commit wait is twice the uncertainty, ignoring the nanosecond that makes a timestamp unique.
      const theory = state.clock === 'true-time' ? 2 * state.uncertainty : 0;
      measure('wait', now - write.at, { theory });
    }

    return {
      after(node, state, now) {
        const clock = clockOf(state.clock);
        const it = state.last && truth.take(state.last, now);
        const violation = it && evaluate(clock, it);
        if (it !== undefined) {
          measureEvent(measure, clock, it, known);
          known = { ...known, recent: [...known.recent, it].slice(-RECENT_MAX) };
        }
        if (state.acknowledged > 0 && responses.get(node) !== state.acknowledged) {
          responses.set(node, state.acknowledged);
          checkResponse(clock, truth.find({ node, number: state.acknowledged })!, state, now);
        }
        return violation;
      },
    };
  };

function explain(it: TrueEvent, { other, should }: Test, name: Name): string {
  const describe = ({ event }: TrueEvent) =>
    `${name(event.node)}’s event ${event.number}, stamped ${JSON.stringify(event.stamp)}`;
  return other === undefined ? `${describe(it)}: ${should}` : `${describe(it)}: ${should} ${describe(other)}`;
}
