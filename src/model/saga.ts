/** What models report about sagas with `ctx.saga`, so that claims can compare the outcomes at several node groups. */
import type { Json } from '../kernel/json.js';

/** Report an event when it is durable, and before another node can learn of it. Repeating one does no harm. */
export type SagaEvent =
  /** `groups`: the names of the node groups that take part. */
  | { readonly kind: 'began'; readonly saga: string; readonly groups: readonly string[] }
  /** `key` and `amount`: the item and the price, as the client ordered them. */
  | { readonly kind: 'completed'; readonly saga: string; readonly key: Json; readonly amount: number }
  | { readonly kind: 'compensated'; readonly saga: string }
  /**
   * The net effect of the saga at this group so far, in money or units. `limit`: the most that a key has to give.
   * `once`: the effect of one execution of the step.
   */
  | {
      readonly kind: 'took';
      readonly saga: string;
      readonly net: number;
      readonly limit?: number;
      readonly once?: number | undefined;
    };

/** The claim that applies to a model: `every-saga-ends`, `money-is-kept` or `never-oversold`. */
export type SagaRole = 'coordinator' | 'ledger' | 'stock';
