/**
 * The result of a determinism check: whether runs are equal, and their first difference.
 *
 * Plain JSON, as printed by `foretell determinism --json`. Instants in ns, because runs may differ by one.
 */
import * as z from 'zod';
import { count, digest, flag, list, oneOf, record, type TypeOf, text, textOrNull } from './definition.js';

const seen = {
  number: count('Its number, from 1.'),
  at: count('Its instant in ns.'),
  text: text('What happened: delivery of append from db/1 to db/2.'),
};
const eventSeen = record('An event.', seen);
const eventCaused = record('An event and its cause.', {
  ...seen,
  by: eventSeen
    .nullable()
    .describe('The event that scheduled it; null if it was scheduled before the first event.'),
});

const eventDifference = record('The first event that differs.', {
  kind: z.literal('event'),
  number: count('Its number, from 1.'),
  differs: list(
    'time, kind, node (or operation or fault): the event itself. content: that of its message. effects: the event is the same, but its effects differ. end: one of the runs had ended.',
    z.enum(['time', 'kind', 'node', 'content', 'effects', 'end']),
  ),
  first: eventCaused.nullable().describe('The event in the first run; null if that had ended.'),
  second: eventCaused.nullable().describe('The event in the other run; null if that had ended.'),
  before: eventSeen
    .nullable()
    .describe('The last event that both runs have in common; null if there is none.'),
  ended: textOrNull('Why one run had ended early; else null.'),
});

const stretchDifference = record('The difference lies between these events, counted from 1, both included.', {
  kind: z.literal('stretch'),
  from: count('The first.'),
  to: count('The last.'),
});

const recordDifference = record('All events are the same, but the results differ.', {
  kind: z.literal('record'),
  part: text('The part that differs: clients, counters, series, …'),
  path: text('Path within that part: app.operations[17].output.'),
  first: text('Value in the first run.'),
  second: text('Value in the other run.'),
});

const comparison = record('A comparison with the first run.', {
  against: oneOf(
    'again: the same run repeated. heap: with the other event queue. freeze: with frozen messages and records, so that a model that changes them after sending or storing throws. All must give identical results.',
    ['again', 'heap', 'freeze'],
  ),
  difference: z
    .union([eventDifference, stretchDifference, recordDifference])
    .nullable()
    .describe('null if the runs are the same.'),
});

export const determinismResult = record('What foretell determinism prints.', {
  kind: z.literal('determinism'),
  scenario: text('The name of the scenario.'),
  seed: text('The seed of all runs.'),
  same: flag('Whether all runs were the same.'),
  digest: digest('Digest of the first run.'),
  events: count('Number of events of the first run.'),
  eventsKept: count('Number of events recorded in full; later ones have only a digest per thousand.'),
  comparisons: list('In the order of the request.', comparison),
});

export type Determinism = TypeOf<typeof determinismResult>;
export type Comparison = Determinism['comparisons'][number];
export type Against = Comparison['against'];
export type Difference = NonNullable<Comparison['difference']>;
export type EventDifference = TypeOf<typeof eventDifference>;
export type RecordDifference = TypeOf<typeof recordDifference>;
export type Aspect = EventDifference['differs'][number];
export type EventSeen = TypeOf<typeof eventSeen>;
export type EventCaused = TypeOf<typeof eventCaused>;
