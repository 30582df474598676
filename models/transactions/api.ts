/**
 * What models report about sagas, so that expectations can compare the outcomes at several node groups. Published as
 * `foretell/families/transactions`.
 */
import { defineChannel, defineTrait, type Json } from '../../src/model/index.js';

/**
 * An event of a saga. Report it after it has become durable, and before another node can learn of it. Reporting an
 * event twice does no harm.
 */
export type SagaEvent =
  /** The saga has begun. `groups` names the node groups that take part. */
  | { readonly kind: 'began'; readonly saga: string; readonly groups: readonly string[] }
  /** The saga has completed. `key` and `amount` are the item and the price that the client ordered. */
  | { readonly kind: 'completed'; readonly saga: string; readonly key: Json; readonly amount: number }
  | { readonly kind: 'compensated'; readonly saga: string }
  /**
   * Reports the saga's net effect on this group so far, in money or units. `limit` is the total amount available for
   * a key. `once` is the net effect that a single execution of the step would have.
   */
  | {
      readonly kind: 'took';
      readonly saga: string;
      readonly net: number;
      readonly limit?: number;
      readonly once?: number | undefined;
    };

export const sagaEvents = defineChannel<SagaEvent>('transactions/saga');

/**
 * The role of a model in sagas. It determines which expectation applies: `every-saga-ends` to a coordinator,
 * `money-conserved` to a ledger, and `never-oversold` to a stock.
 */
export const sagaRole = defineTrait<'coordinator' | 'ledger' | 'stock'>('transactions/saga-role');
