/**
 * What a model of a broker declares, so that claims such as `at-least-once(orders)` can be judged.
 *
 * Publishes, deliveries and acknowledgements are observed on the network. The id of a message is the `dice` of the
 * request that published it, and every request that delivers it has a `delivery`.
 */
import type { NodeId } from './message.js';
import type { NodeView } from './model.js';

export interface Broker<Params, State> {
  /** The operations that publish a message; the answer `ok` confirms it. Default all. */
  readonly publishes?: readonly string[];
  /** Operations that do not, such as those of administrators. */
  readonly commands?: readonly string[];
  /** Parameters that list operations. The parser rejects names that the scenario does not send. */
  readonly operationParams?: readonly string[];
  /** The consumers of each subscription. Every subscription gets every message; its consumers compete. */
  readonly subscriptions: (params: Params, name: (node: NodeId) => string) => readonly (readonly NodeId[])[];
  /**
   * Ids of the messages that the group still holds for the subscription with that index: ready, delayed or
   * unacknowledged. They are late, not lost. Called at the end of a run.
   */
  readonly held: (nodes: readonly NodeView<State>[], subscription: number) => Iterable<number>;
  /** The same for dead letters that the group keeps itself. */
  readonly dead?: (nodes: readonly NodeView<State>[], subscription: number) => Iterable<number>;
}
