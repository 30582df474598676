/**
 * What models report about sagas, so that expectations can compare the outcomes at several node groups. Published as
 * `foretell/families/transactions`.
 */
import { defineChannel, defineTrait, type Json } from '../../src/model/index.js';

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

export const sagaEvents = defineChannel<SagaEvent>('transactions/saga');

/** A model's part in sagas. `every-saga-ends` applies to a coordinator, `money-conserved` to a ledger, `never-oversold` to a stock. */
export const sagaRole = defineTrait<'coordinator' | 'ledger' | 'stock'>('transactions/saga-role');
