/** Data that a run records for model families: the events emitted on channels, and the results of observers. */
import { UsageError } from '../kernel/thrown.js';
import type { Instant } from '../kernel/time.js';

/** A channel or an observer. A run records it only if an expectation, a chart or an explanation lists it in `needs`. */
export interface Recording {
  readonly kind: 'channel' | 'observer';
  readonly name: string;
}

/** An event of `ctx.emit`. */
export interface Emitted<Event> {
  readonly at: Instant;
  /** The name of the node that emitted the event, and the name of its group. */
  readonly node: string;
  readonly group: string;
  readonly event: Event;
}

export interface Observed {
  /** Recordings by {@link keyOf}. */
  readonly observed: ReadonlyMap<string, unknown>;
}

export const keyOf = ({ kind, name }: Recording): string => `${kind} ${name}`;

/** How often an observer saw the default of a group's parameter act. */
interface ObservedEvidence {
  readonly group: string;
  readonly name: string;
  readonly value: number;
}

/** The key of the evidence of all observers. */
export const EVIDENCE = 'evidence';

export const evidenceIn = ({ observed }: Observed) =>
  (observed.get(EVIDENCE) ?? []) as readonly ObservedEvidence[];

export const isRecorded = ({ observed }: Observed, recording: Recording): boolean =>
  observed.has(keyOf(recording));

/** The events of a channel in order of time, the warm-up included. Throws if the channel was not among the `needs`. */
export const eventsOf = <Event>(
  record: Observed,
  channel: Recording & { readonly kind: 'channel'; readonly event?: Event },
): readonly Emitted<Event>[] => recorded(record, channel) as readonly Emitted<Event>[];

/** The result of an observer. Throws if the observer was not among the `needs`. */
export const resultOf = <Result>(
  record: Observed,
  observer: Recording & { readonly kind: 'observer'; readonly result?: Result },
): Result => recorded(record, observer) as Result;

function recorded(record: Observed, recording: Recording): unknown {
  if (!isRecorded(record, recording))
    throw new UsageError(
      `the ${keyOf(recording)} was not recorded; add it to the needs of the expectation or dataset that reads it${recording.kind === 'observer' ? ', and to the observers of its family' : ''}`,
    );
  return record.observed.get(keyOf(recording));
}
