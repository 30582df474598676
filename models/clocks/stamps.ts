/**
 * Nodes that timestamp their events and notify each other, with any of the clocks in this folder.
 *
 * A request is a write: its node stamps it, waits if the clock requires it, answers, and notifies a random peer, whose
 * receipt is an event too. So some events are causally related, and others only ordered in real time.
 */
import type { AnyModel, Model, Request } from '../../src/model/index.js';
import {
  bytesOf,
  type Clock,
  type ClockOf,
  clockNamed,
  type Reading,
  RULES,
  type Stamp,
} from './stamps/clocks.js';
import { monitor } from './stamps/monitor.js';
import { params } from './stamps/params.js';
import { assumes, sometimes } from './stamps/testing.js';
import { type Ctx, type Event, type EventId, measures, type Stamps, type State } from './stamps/types.js';

/** The model with other implementations of the clocks. */
export const stampsWith = (clockOf: ClockOf): Model<Stamps> => ({
  name: 'clocks/stamps',
  about: 'Nodes that stamp writes and messages by wall, Lamport, hybrid or vector clocks, or by TrueTime.',
  source:
    'Lamport, CACM 21(7), 1978; Mattern 1989; Kulkarni et al., OPODIS 2014; Corbett et al. (Spanner), OSDI 2012, §3 and §4.1.2',
  leavesOut: 'clock synchronisation: errors and uncertainty of clocks come from the scenario.',
  params,
  callees: [],
  measures,
  rules: RULES,
  appliesWhen: { uncertainty: { clock: ['true-time'] } },
  init(durable, ctx) {
    const last = durable as Event | undefined;
    if (last !== undefined) ctx.sometimes('a node goes on from its last stamp');
    const { clock, uncertainty } = ctx.params;
    return { clock, uncertainty, last, answered: 0 };
  },
  on: {
    request(state, request, ctx) {
      const clock = clockOf(state.clock);
      const write = happen(state, clock.event(lastStamp(clock, state), readingOf(ctx)), ctx);
      commit(clock, state, { request, write }, ctx);
    },
    commit: (state, held, ctx) => commit(clockOf(state.clock), state, held, ctx),
    news(state, { write }, ctx) {
      const clock = clockOf(state.clock);
      const [last, reading] = [lastStamp(clock, state), readingOf(ctx)];
      const stamp = clock.receipt(last, write.stamp, reading);
      if (clock.isBefore(clock.event(last, reading), stamp)) ctx.sometimes('a message moves a clock on');
      happen(state, stamp, ctx, write);
    },
  },
  bytes: (message) => 64 + (message.kind === 'news' ? bytesOf(message.write.stamp) : 0),
  assumes,
  sometimes,
  monitor: monitor(clockOf),
});

export const stamps: AnyModel = stampsWith(clockNamed);

const lastStamp = ({ start }: Clock<Stamp>, { last }: State): Stamp =>
  last === undefined ? start : last.stamp;

const readingOf = (ctx: Ctx): Reading => ({
  self: ctx.self,
  wall: ctx.wallClock(),
  uncertainty: ctx.params.uncertainty,
});

/** Records one more event of the node, on disk too, because the next timestamp depends on it. */
function happen(state: State, stamp: Stamp, ctx: Ctx, cause?: EventId): Event {
  if (typeof stamp === 'object' && 'count' in stamp && stamp.count > 0)
    ctx.sometimes('events share a time and are counted');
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

/** Answers and notifies a peer, after the commit wait (Spanner §4.1.2). */
function commit(
  clock: Clock<Stamp>,
  state: State,
  { request, write }: { readonly request: Request; readonly write: Event },
  ctx: Ctx,
): void {
  const wait = clock.wait(write.stamp, readingOf(ctx));
  if (wait > 0) {
    ctx.sometimes('a write waits for its stamp to be past');
    ctx.after(wait, { kind: 'commit', request, write });
    return;
  }
  state.answered = write.number;
  ctx.ok(request, request.value ?? null);
  ctx.send(ctx.randomPeer(), { kind: 'news', write });
}
