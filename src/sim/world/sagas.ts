/** Collects the events of `ctx.saga` by saga. */

import type { SagaRecord } from '../../analysis/saga-record.js';
import type { Instant } from '../../kernel/time.js';
import type { SagaEvent } from '../../model/saga.js';

export function noteSaga(sagas: Map<string, SagaRecord>, event: SagaEvent, group: string, at: Instant): void {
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
      throw new Error('the kind of a saga event is began, took, completed or compensated');
  }
  saga.endedAt ??= at;
}
