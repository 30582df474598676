/** The definition of one of Maelstrom's workloads. The source is `doc/workloads.md` of jepsen-io/maelstrom at 480a819. */
import type { Json } from '../../../kernel/json.js';
import { type Duration, MILLISECOND } from '../../../kernel/time.js';
import type { RequestSpec } from '../../../model/message.js';
import type { MicroOp } from '../../../model/transaction.js';
import type { Body, Fields } from './bodies.js';

export interface Workload {
  /** The default shares of the operations. */
  readonly operations: readonly { readonly f: string; readonly weight: number }[];
  /** The default of `keys`. Without it, the workload has one object, or none. */
  readonly keys?: string;
  /** Set if the history has the key of each operation beside its value. */
  readonly isKeyed?: true;
  /** The kind of transaction that the operation `txn` runs. */
  readonly transaction?: 'list-append' | 'registers';
  /** The expectation that checks it as Maelstrom does by default. */
  readonly check: string;
  /** Creates the behaviour of one client group in one run. */
  start(source: Source): Behaviour;
}

export interface Source {
  uniform(): number;
  /** Fills in unique values, and replaces the keys that have had enough writes. */
  readonly keyspace: { fill(plan: readonly MicroOp[]): readonly MicroOp[] };
}

export interface Behaviour {
  /** Adapts an operation of the mix, which has a key and a unique value. Scheduled operations are not adapted. */
  adapt?(drawn: RequestSpec, session: number): RequestSpec;
  perform(operation: RequestSpec, session: number): Exchange;
  /** The reads of one node after the recovery, if the workload promises only eventual consistency. */
  finalReads?(): FinalSteps;
}

/** Yields each request of an operation, receives the body of its reply, and returns the result for the history. */
export type Exchange = Generator<Rpc, Json, Body>;

export interface Rpc {
  readonly type: string;
  readonly body: Body;
  /** The fields of the reply, besides `type`. */
  readonly reply: Fields;
  /** The error codes that are answers: the body that each stands for, or `no` for a negative answer. */
  readonly answers?: Readonly<Record<number, Body | 'no'>>;
}

/** Yields operations and pauses. The next step begins in the session of the previous operation, unless its outcome is unknown. */
export type FinalSteps = Generator<RequestSpec | Duration, void, Performed>;

export interface Performed {
  readonly isOk: boolean;
  /** The session of the next operation. */
  readonly session: number;
}

/** A reader gives up after this many tries without progress. So many outlast the losses of any network of a hunt. */
export const FINAL_READS = { tries: 20, pause: 500 * MILLISECOND } as const;

/** The default of `writesPerKey`. */
export const WRITES_PER_KEY = 16;

export const withReads = (write: string): Workload['operations'] => [
  { f: write, weight: 0.5 },
  { f: 'read', weight: 0.5 },
];

/** An integer from `min` to `max`. */
export const between = (uniform: () => number, min: number, max: number): number =>
  min + Math.floor(uniform() * (max - min + 1));
