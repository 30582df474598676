/** The committed transactions that write, for `rpo`. A transaction counts once for each shard at which it writes. */
import type { Writes } from '../../kit/stranded-writes.js';
import type { LogRecord } from '../../kit/transactions/data.js';
import type { State } from './types.js';

const isWrite = (record: LogRecord): boolean =>
  record.kind === 'commit'
    ? record.writes.length > 0
    : record.kind === 'resolve' && record.commit !== undefined;

export const writes: Writes<State, { readonly shard: number; readonly index: number }> = {
  follow: (state) => () =>
    state.applied.flatMap(({ record, index }) =>
      isWrite(record) ? { shard: state.shard, index, slot: `${state.shard}/${index}` } : [],
    ),
  has: ({ shard, log }, write) => shard === write.shard && log.length >= write.index,
  continuesWithout: false,
};
