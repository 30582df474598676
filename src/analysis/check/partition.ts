/** Splits a history by key, because each key is an independent object. */
import { mapped } from '../../kernel/collect.js';
import type { Json, Operation } from '../history/history.js';
import type { FailedMeaning } from '../history/pair.js';
import type { Verdict } from '../verdict.js';
import type { Illegal } from './objects/specification.js';
import { jsonKey } from './objects/value.js';
import type { Search } from './search/search.js';

export interface PartitionOptions {
  /** Whether to check each key separately. This is the default if operations have keys. */
  readonly partition?: boolean;
  /** Meaning of failed operations: they had no effect (the default), or they give information about the state. */
  readonly failed?: FailedMeaning;
}

/** The operations of one key, with the state of their check. */
export interface Partition {
  readonly key: Json | undefined;
  readonly operations: Operation[];
  search: Search | undefined;
  verdict: Verdict;
  steps: number;
  entries: number;
  /** Set if a violation is already known. The search may still find an earlier one. */
  refuted?: Illegal;
}

/** Groups operations by key. The partitions are sorted by their first operation. */
export function partition(operations: readonly Operation[], byKey = true): Partition[] {
  const nameOf = ({ key }: Operation) => (byKey && key !== undefined ? jsonKey(key) : undefined);
  return mapped([...Map.groupBy(operations, nameOf).values()], (own) => ({
    key: byKey ? own[0]!.key : undefined,
    operations: own,
    search: undefined,
    verdict: 'inconclusive',
    steps: 0,
    entries: 0,
  }));
}
