/**
 * Types of a model: parameters, messages, and the names that it declares.
 *
 * A model with custom messages declares its types in one interface, from which `Context` and `Model` are derived:
 *
 *     interface Cache {
 *       params: typeof params;
 *       state: State;
 *       messages: Request | Expired;
 *       measures: 'hit';
 *     }
 *     type Ctx = Context<Cache>;
 *     export const cache: Model<Cache> = { … };
 */
import type { Message, Request } from './message.js';
import type { ParamsSpec } from './params.js';

/** The types of one model. Omit the optional fields that the model does not need. */
export interface ModelTypes {
  readonly params: ParamsSpec;
  /** The in-memory state of a node. It must be JSON-compatible. */
  readonly state: unknown;
  /** The messages that the model handles, including timers and sync completions. The default is `Request`. */
  readonly messages?: Message;
  /** The messages that the model sends to other models but does not handle itself. */
  readonly sends?: Message;
  readonly measures?: string;
  readonly resources?: string;
  /** The names of the model's `sometimes` conditions. If omitted, a misspelt name is found only when it is reached. */
  readonly conditions?: string;
  /** The same for the names of its invariants. */
  readonly rules?: string;
}

// biome-ignore lint/suspicious/noExplicitAny: the types of an arbitrary model are not known
export type Unknown = any;
/** Evaluates to `Yes` if `T` is `any`, and to `No` otherwise. It turns off type checks for `AnyModel`. */
export type IfAny<T, Yes, No> = 0 extends 1 & T ? Yes : No;

export type MessagesOf<T> = IfAny<T, Unknown, T extends { messages: infer M extends Message } ? M : Request>;
export type SentBy<T> = T extends { sends: infer M extends Message } ? M : never;
export type MeasuresOf<T> = T extends { measures: infer Name extends string } ? Name : never;
export type ResourcesOf<T> = T extends { resources: infer Name extends string } ? Name : never;
export type ConditionsOf<T> = T extends { conditions: infer Name extends string } ? Name : string;
export type RulesOf<T> = T extends { rules: infer Name extends string } ? Name : string;
