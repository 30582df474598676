/**
 * Nodes that timestamp their events and exchange messages, using any of the clocks in this folder.
 *
 * Each request is a write. The node timestamps it, waits if the clock requires it, responds, and notifies a random peer.
 * Receiving a notification is also an event. Some pairs of events are therefore causally related, and others are concurrent.
 */
import {
  type AnyModel,
  type Instant,
  type Model,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  type RecordMeasure,
  type Request,
  type Violation,
  worksAlone,
} from '../../src/model/index.js';
import {
  bytesOf,
  type Clock,
  type ClockOf,
  clockNamed,
  type Reading,
  RULES,
  type Rule,
  type Stamp,
} from './stamps/clocks.js';
import { params } from './stamps/params.js';
import { type Known, TESTS, type Test } from './stamps/rules.js';
import { assumes, sometimes } from './stamps/testing.js';
import { createTruth, type TrueEvent } from './stamps/truth.js';
import { type Ctx, type Event, type EventId, measures, type Stamps, type State } from './stamps/types.js';

/** Creates the model with the given clock implementations. */
export const stampsWith = (clockOf: ClockOf): Model<Stamps> => ({
  name: 'clocks/stamps',
  about:
    'Nodes that timestamp writes and messages with wall, Lamport, hybrid or vector clocks, or with TrueTime.',
  source:
    'Lamport, CACM 21(7), 1978; Mattern 1989; Kulkarni et al., OPODIS 2014; Corbett et al. (Spanner), OSDI 2012, §3 and §4.1.2',
  leavesOut: 'Clock synchronisation. The scenario sets the error and uncertainty of each clock.',
  params,
  traits: [worksAlone(true)],
  callees: [],
  measures,
  rules: RULES,
  appliesWhen: { uncertainty: { clock: ['true-time'] } },
  init(durable, ctx) {
    const last = durable as Event | undefined;
    if (last !== undefined) ctx.sometimes('a node restarts from its last timestamp');
    const { clock, uncertainty } = ctx.params;
    return { clock, uncertainty, last, acknowledged: 0 };
  },
  on: {
    request(state, request, ctx) {
      const clock = clockOf(state.clock);
      const write = recordEvent(state, clock.event(lastStamp(clock, state), readingOf(ctx)), ctx);
      commit(clock, state, { request, write }, ctx);
    },
    commit: (state, held, ctx) => commit(clockOf(state.clock), state, held, ctx),
    news(state, { write }, ctx) {
      const clock = clockOf(state.clock);
      const last = lastStamp(clock, state);
      const reading = readingOf(ctx);
      const stamp = clock.receipt(last, write.stamp, reading);
      if (clock.isBefore(clock.event(last, reading), stamp)) ctx.sometimes('a message advances a clock');
      recordEvent(state, stamp, ctx, write);
    },
  },
  bytes: (message) => 64 + (message.kind === 'news' ? bytesOf(message.write.stamp) : 0),
  assumes,
  sometimes,
  monitor: monitor(clockOf),
});

/** To find concurrent pairs, each new event is compared with this many recent events. */
const RECENT_MAX = 32;

type Name = (node: NodeId) => string;

/** Checks each clock's invariants against the true order of events, and records the measures. */
const monitor =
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

/** Records the measures of each timestamp, such as its size and its offset from true time. */
function measureEvent(
  measure: RecordMeasure<Stamps['measures']>,
  clock: Clock<Stamp>,
  it: TrueEvent,
  { truth, acknowledged }: Known,
): void {
  const { stamp, cause } = it.event;
  const isAfter = (first: TrueEvent) => clock.isBefore(first.event.stamp, stamp);
  if (cause !== undefined) measure('inverted', !isAfter(truth.find(cause)!));
  else if (acknowledged !== undefined) measure('misordered', !isAfter(acknowledged));
  if (clock.timeOf !== undefined) measure('offset', Math.abs(clock.timeOf(stamp) - it.at));
  if (typeof stamp === 'object' && 'count' in stamp) measure('count', stamp.count);
  measure('bytes', bytesOf(stamp));
}

export const stamps: AnyModel = stampsWith(clockNamed);

const lastStamp = ({ start }: Clock<Stamp>, { last }: State): Stamp =>
  last === undefined ? start : last.stamp;

const readingOf = (ctx: Ctx): Reading => ({
  self: ctx.self,
  wall: ctx.wallClock(),
  uncertainty: ctx.params.uncertainty,
});

/** Records a new event of the node and persists it, because the next timestamp depends on it. */
function recordEvent(state: State, stamp: Stamp, ctx: Ctx, cause?: EventId): Event {
  if (typeof stamp === 'object' && 'count' in stamp && stamp.count > 0)
    ctx.sometimes('the logical counter orders events with the same time');
  state.last = {
    node: ctx.self,
    number: (state.last?.number ?? 0) + 1,
    stamp,
    wall: ctx.wallClock(),
    ...(cause && { cause: { node: cause.node, number: cause.number } }),
  };
  ctx.persist(state.last);
  return state.last;
}

/** Responds to the client and notifies a peer, after the commit wait (Spanner §4.1.2). */
function commit(
  clock: Clock<Stamp>,
  state: State,
  { request, write }: { readonly request: Request; readonly write: Event },
  ctx: Ctx,
): void {
  const wait = clock.wait(write.stamp, readingOf(ctx));
  if (wait > 0) {
    ctx.sometimes('a write waits until its timestamp is in the past');
    ctx.after(wait, { kind: 'commit', request, write });
    return;
  }
  state.acknowledged = write.number;
  ctx.ok(request, request.value ?? null);
  ctx.send(ctx.randomPeer(), { kind: 'news', write });
}
