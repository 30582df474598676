/**
 * The true happened-before relation, derived from the causes of events and not from their timestamps.
 *
 * Keeps all events of a run, because a message may be delayed for any time.
 */
import type { Instant, NodeId } from '../../../src/model/index.js';
import type { Event, EventId } from './types.js';

export interface TrueEvent {
  readonly event: Event;
  /** Virtual time of the event. */
  readonly at: Instant;
  /** The direct predecessors: the node's previous event and, for a received message, the write that it announces. */
  readonly after: readonly TrueEvent[];
  /** For each member, the number of its events that happened before this event, including this event itself. */
  readonly past: readonly number[];
  /** The highest wall clock reading among this event and the events that happened before it. */
  readonly clockMax: Instant;
}

export interface Truth {
  /** Adds the event and returns its record. Returns `undefined` if the event was already added. */
  take(event: Event, at: Instant): TrueEvent | undefined;
  find(id: EventId): TrueEvent | undefined;
  isBefore(a: TrueEvent, b: TrueEvent): boolean;
}

export function createTruth(members: readonly NodeId[]): Truth {
  const placeOf = new Map(members.map((node, place) => [node, place]));
  const histories = members.map((): TrueEvent[] => []);
  const find = ({ node, number }: EventId) => histories[placeOf.get(node)!]![number - 1];
  return {
    find,
    take(event, at) {
      const place = placeOf.get(event.node)!;
      const history = histories[place]!;
      if (event.number <= history.length) return undefined;
      const causes = event.cause === undefined ? [] : [find(event.cause)];
      const after = [history.at(-1), ...causes].filter((each) => each !== undefined);
      const past = members.map((_, i) => Math.max(0, ...after.map((each) => each.past[i]!)));
      past[place] = event.number;
      const clockMax = Math.max(event.wall, ...after.map((each) => each.clockMax));
      const happened = { event, at, after, past, clockMax };
      history.push(happened);
      return happened;
    },
    isBefore: ({ event }, { past }) => past[placeOf.get(event.node)!]! >= event.number,
  };
}
