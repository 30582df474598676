/** Reconstructs the sagas of a run from the events that the models reported. */
import type { Instant, Json } from '../../../src/model/index.js';
import { type Emitted, eventsOf, type RunRecord } from '../../../src/plugin.js';
import { type SagaEvent, sagaEvents } from '../api.js';

export interface SagaRecord {
  readonly id: string;
  /** The time of the saga's first event. */
  readonly beganAt: Instant;
  /** The node group that began the saga. */
  coordinator: string | undefined;
  groups: readonly string[];
  /** The time at which the saga was first completed or compensated. */
  endedAt: Instant | undefined;
  /** The orders that were reported as completed under this id. */
  readonly completed: { readonly key: Json; readonly amount: number }[];
  isCompensated: boolean;
  /** The saga's effects in time order. The last entry for a group is the saga's net effect at that group. */
  readonly effects: {
    readonly group: string;
    readonly at: Instant;
    readonly net: number;
    readonly limit: number;
    readonly isRepeated: boolean;
  }[];
}

/** Returns the sagas of a run, in the order of their first events. */
export function sagasOf(record: Pick<RunRecord, 'observed'>): readonly SagaRecord[] {
  const sagas = new Map<string, SagaRecord>();
  for (const emitted of eventsOf(record, sagaEvents)) note(sagas, emitted);
  return [...sagas.values()];
}

function note(sagas: Map<string, SagaRecord>, { event, group, at }: Emitted<SagaEvent>): void {
  const saga = sagas.get(event.saga) ?? {
    id: event.saga,
    beganAt: at,
    coordinator: undefined,
    groups: [],
    endedAt: undefined,
    completed: [],
    isCompensated: false,
    effects: [],
  };
  sagas.set(saga.id, saga);
  switch (event.kind) {
    case 'began':
      saga.coordinator = group;
      saga.groups = event.groups;
      return;
    case 'took':
      if (saga.effects.findLast((each) => each.group === group)?.net !== event.net)
        saga.effects.push({
          group,
          at,
          net: event.net,
          limit: event.limit ?? Infinity,
          isRepeated: event.net > (event.once ?? Infinity),
        });
      return;
    case 'completed':
      saga.completed.push(event);
      break;
    case 'compensated':
      saga.isCompensated = true;
      break;
    default:
      throw new Error('the kind of a saga event must be began, took, completed or compensated');
  }
  saga.endedAt ??= at;
}
