/**
 * The cost of replication in a store that has no rule for batches like that of `replication-cost.ts`.
 *
 * A node pays for each message from another node of its group. A leader with one write at a time then spends as much as under that rule.
 */
import {
  asFact,
  change,
  delay,
  demand,
  type Handler,
  type Message,
  type Model,
  type ModelTypes,
  type Received,
  withChanges,
} from '../../src/model/index.js';
import { REPLICATION_COST } from './facts.js';
import { REPLICATION } from './replication-meter.js';

const params = withChanges(
  {
    servicePerReplica: asFact(
      delay(
        '0ms',
        'Processor time (CPU cost) of replication for each replica. A node spends it on each message from another node of its group, such as a write or its acknowledgement',
      ),
      REPLICATION_COST,
    ),
  },
  { servicePerReplica: change.work() },
);

type Paid = { readonly kind: 'messagePaid'; readonly of: Received<Message> };

/** Any store with the resource `cores`. */
interface Store extends ModelTypes {
  readonly params: typeof params;
  readonly messages: Paid;
  readonly resources: 'cores';
}

/** Adds the parameter `servicePerReplica` to a store that has the resource `cores`, and calls no other group. */
export function withMessageCost<T extends ModelTypes>(model: Model<T>): Model<T> {
  const store = model as unknown as Model<Store>;
  const handlers = store.on as unknown as Record<string, Handler<Store, Message>>;
  const messagePaid: Handler<Store, Paid> = (state, { of }, ctx) => handlers[of.kind]!(state, of, ctx);
  const paying = Object.entries(handlers).map(([kind, own]) => [
    kind,
    kind === 'request' ? own : paidFor(own),
  ]);
  return {
    ...store,
    params: { ...store.params, ...params },
    demand: {
      ...store.demand,
      request: (own, load) => [
        store.demand!.request!(own, load),
        load.nodes > 1 &&
          own.servicePerReplica > 0 &&
          demand.ignores('the cost of replication', { resources: 'all' }),
      ],
    } satisfies Model<Store>['demand'],
    on: { ...Object.fromEntries(paying), messagePaid },
  } as unknown as Model<T>;
}

/** The message waits only for its own time. Behind the queue for the cores, each write would wait for that queue several times. */
const paidFor =
  (handler: Handler<Store, Message>): Handler<Store, Message> =>
  (state, message, ctx) => {
    if (message.from === ctx.self) return handler(state, message, ctx);
    ctx.countUse(REPLICATION, 1);
    const time = ctx.params.servicePerReplica();
    if (time === 0) return handler(state, message, ctx);
    ctx.serve('cores', time, undefined);
    return ctx.after(time, { kind: 'messagePaid', of: message });
  };
