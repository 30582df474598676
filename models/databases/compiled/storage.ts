/** What a node of a compiled database needs of its log. `log.ts` is for a group without faults, and `recoverable.ts` for any other. */

import type { Json, NodeId } from '../../../src/model/index.js';
import type { Behaviour, Server } from '../../../src/sim/compiled/index.js';
import type { Writes } from './writes.js';

export interface Storage {
  /** Set at the primary, while it serves. */
  readonly writes: Writes | undefined;
  /** The primary, if this node knows it. */
  readonly leader: NodeId | undefined;
  /** Whether the node serves reads although it has no `writes`. */
  readonly servesReads: boolean;
  read(key: Json): Json;
  calledBy?(node: NodeId): void;
  /** Does what the model's hook `after` does. */
  flush?(): void;
  crashed?(): void;
}

export const storageOf = ({ behaviour }: Server): Storage =>
  (behaviour as Behaviour & { storage: Storage }).storage;
