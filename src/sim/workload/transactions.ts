/**
 * Generates the transactions of clients, and decides whether an aborted one is restarted.
 *
 * A restart is a new transaction with new values, so that checkers can distinguish its writes from those of the aborted one.
 */

import type { Stream } from '../../kernel/random.js';
import { type Duration, END_OF_TIME, type Instant, MICROSECOND } from '../../kernel/time.js';
import { keyPicker } from '../../language/keys/index.js';
import type { RequestSpec } from '../../model/message.js';
import { isCondition, type MicroOp, TXN } from '../../model/transaction.js';
import { Pauses } from '../calls/backoff.js';
import type { ClientGroup } from './client-group.js';
import { between, WRITES_PER_KEY } from './maelstrom/workload.js';
import { transactionKeyword } from './transaction-kinds/index.js';
import type { Source } from './transaction-kinds/keyword.js';

/**
 * Limits the appends to one key, like Elle's `max-writes-per-key`. Lists must stay short because reads return them
 * whole.
 */
const APPENDS_MAX = 32;
/** Virtual time must advance between restarts, even on a network without latency. */
const PAUSE_MIN: Duration = 10 * MICROSECOND;

/** A transaction with all its restarts. */
export interface Transaction {
  readonly name: string;
  readonly plan: readonly MicroOp[];
  readonly intendedAt: Instant;
  restarts: number;
  pauses: Pauses | undefined;
}

/** The keys of one target, shared by its client groups. */
export class Keyspace {
  private written = 0;
  /** Number of appends, by the key that was drawn. */
  private readonly appends = new Map<number, number>();

  /** @param writesMax a limit that applies to registers too */
  constructor(
    readonly count: number,
    private readonly writesMax?: number,
  ) {}

  /** Fills unique values into the plan, and replaces each key whose list is full with a new key. */
  fill(plan: readonly MicroOp[]): readonly MicroOp[] {
    const { appends, count, writesMax } = this;
    const ops = plan.map((op): MicroOp => {
      if (isCondition(op)) return op;
      const key = op[1] + count * Math.floor((appends.get(op[1]) ?? 0) / (writesMax ?? APPENDS_MAX));
      if (op[0] === 'w' || op[0] === 'append') return [op[0], key, ++this.written];
      return key === op[1] ? op : [op[0], key, op[2]];
    });
    for (const op of plan)
      if (op[0] === 'append' || (op[0] === 'w' && writesMax !== undefined))
        appends.set(op[1], (appends.get(op[1]) ?? 0) + 1);
    return ops;
  }
}

/** Creates a keyspace for each target of a client group that sends transactions, or has a workload. */
export function keyspacesOf(clients: readonly ClientGroup[]): ReadonlyMap<string, Keyspace> {
  const spaces = new Map<string, Keyspace>();
  for (const { target, keys, transactions, workload, writesPerKey = WRITES_PER_KEY } of clients)
    if (workload !== undefined) spaces.set(target, new Keyspace(keys.count, writesPerKey));
    else if (transactions !== undefined && keys.count > (spaces.get(target)?.count ?? 0))
      spaces.set(target, new Keyspace(keys.count));
  return spaces;
}

export class Transactions {
  private readonly draws = new Map<string, () => readonly MicroOp[]>();
  private readonly jitter: { readonly uniform: Stream };

  constructor(
    private readonly group: ClientGroup,
    private readonly keyspace: Keyspace,
    stream: (purpose: string) => Stream,
  ) {
    const key = keyPicker(group.keys, stream('transactions/keys'));
    const source: Source = { keys: keyspace.count, key, uniform: stream('transactions') };
    this.jitter = { uniform: stream('restarts') };
    for (const [name, kind] of Object.entries(group.transactions ?? {})) {
      const keyword = transactionKeyword(kind);
      // Maelstrom's transactions have any length up to the maximum.
      const drawKind = () =>
        group.workload && 'length' in kind
          ? { ...kind, length: between(source.uniform, 1, kind.length) }
          : kind;
      this.draws.set(name, () => keyword.draw(drawKind(), source));
    }
  }

  /** Begins a transaction. Returns `undefined` if the operation with this name is not a transaction. */
  begin(name: string, intendedAt: Instant): Transaction | undefined {
    const plan = this.draws.get(name)?.();
    return plan && { name, plan, intendedAt, restarts: 0, pauses: undefined };
  }

  /** Builds the request for the transaction's next attempt. */
  nextRequest({ plan }: Transaction): RequestSpec {
    const value = this.keyspace.fill(plan);
    return { f: TXN, key: value[0]![1], value };
  }

  deadlineOf({ intendedAt }: Transaction): Instant {
    return intendedAt + this.group.deadline;
  }

  /** When an aborted transaction starts again; `undefined` if the client gives up. */
  restartAt(transaction: Transaction, now: Instant): Instant | undefined {
    const { restarts = 0, backoff } = this.group;
    if (transaction.restarts++ >= restarts) return undefined;
    transaction.pauses ??= new Pauses(backoff, this.jitter);
    const at = now + Math.max(PAUSE_MIN, transaction.pauses.next());
    return at < Math.min(END_OF_TIME, this.deadlineOf(transaction)) ? at : undefined;
  }
}

/** Returns the request as it is recorded in a history. A transaction is recorded under its name, without a key. */
export const recordedRequest = (request: RequestSpec, transaction: Transaction | undefined): RequestSpec =>
  transaction === undefined ? request : { f: transaction.name, key: undefined, value: request.value };
