/** The state and messages of `database`. */

import type { Context, Json, NodeId, Request, Ticket } from '../../../src/model/index.js';
import type { Admitted, Served } from '../../kit/capacity.js';
import type { Fences } from '../../kit/fencing.js';
import type { GroupCommit } from '../../kit/group-commit.js';
import type { Bulk, RULES } from '../../kit/leader-follower/types.js';
import type { Engine, Leader, Sent } from '../../kit/transactions/types.js';
import type { Command, Contents } from './contents.js';
import type { Drops, RecoveryMessage } from './dropped-table/types.js';
import type { Migration, MigrationMessage } from './migration/types.js';
import type { measures, params, sometimes } from './params.js';
import type { StreamingMessage } from './streaming.js';

/** The write-ahead log: a `StreamingLog` if there are replicas, and otherwise a `LocalLog`. */
export interface Log {
  readonly commit: GroupCommit;
  /** Increases with every new primary. */
  readonly term: number;
  /** The primary, if this node knows it. */
  readonly leader: NodeId | undefined;
  propose(command: Command, isWrite: boolean, bulk?: Bulk): number;
  receive(message: StreamingMessage & { readonly from: NodeId }): void;
  flush(): void;
}

export interface Relay {
  /** Messages up to this version may have been published before. */
  attempted: number;
  /** The last position that was written to the log. */
  saved: number;
  capturing: boolean;
  /** Whether its last attempt to publish failed. */
  isFailing: boolean;
  /** The last rows as a full batch would group them: their number, and the keys of the current wave. */
  readonly full: { rows: number; readonly keys: Set<Json> };
}

export interface State {
  contents: Contents;
  log: Log;
  /** The transactions and locks. They exist only on the primary, as does the relay. */
  leader: Leader | undefined;
  relay: Relay | undefined;
  fence: Fence | undefined;
  drops: Drops;
  migration: Migration | undefined;
  /** If queries can end early: the reads in progress by id, each with its job at the cores unless it waits for the disk. */
  readonly reads: Map<number, Ticket | undefined> | undefined;
}

/** A timer for one request. */
export type Watch =
  | { readonly kind: 'statementTimeout'; readonly query: Request }
  | { readonly kind: 'connectionCheck'; readonly query: Request };

export interface Database {
  params: typeof params;
  state: State;
  messages:
    | Request
    | Admitted
    | Served
    | Sent
    | StreamingMessage
    | RecoveryMessage
    | MigrationMessage
    | Watch
    | { readonly kind: 'lockTimeout'; readonly request: Request }
    | { readonly kind: 'poll' }
    | { readonly kind: 'capture' }
    | { readonly kind: 'checkpoint' };
  measures: keyof typeof measures;
  resources: 'cores' | 'connections' | 'replay' | 'readers' | 'table lock' | 'backfill locks';
  conditions: Exclude<ReturnType<typeof sometimes>[number], false> | Engine['conditions'];
  rules: (typeof RULES)[number];
}

export type Ctx = Context<Database>;

/** The state that a primary with `fencing` keeps in memory. */
export interface Fence {
  /** The highest tokens in the log, including the entries that are not durable yet. */
  readonly logged: Fences;
  /** One request for each `token` command that is not applied yet. Each occupies a connection. */
  readonly waiting: Request[];
}
