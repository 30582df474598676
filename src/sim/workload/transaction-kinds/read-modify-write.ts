/**
 * The `read-modify-write` transaction, which can expose lost updates and write skew (Berenson et al., 1995: P4, A5B).
 */
import type { Access } from '../../../model/transaction.js';
import {
  countParameter,
  distinctKeys,
  forUpdate,
  read,
  type TransactionKeyword,
  tooLong,
} from './keyword.js';

export interface ReadModifyWrite {
  readonly kind: 'read-modify-write';
  readonly reads: number;
  readonly writes: number;
  readonly forUpdate: boolean;
}

export const readModifyWrite: TransactionKeyword<ReadModifyWrite> = {
  name: 'read-modify-write',
  about: 'Reads several distinct registers, then writes some of them.',
  example: 'read-modify-write(3, 2, forUpdate=true)',
  arguments: { reads: countParameter(2), writes: countParameter(1), forUpdate },
  data: () => 'registers',
  misfit: ({ reads, writes }) => (writes > reads ? 'no more writes than reads' : tooLong(reads)),
  draw(kind, source) {
    const keys = distinctKeys(kind.reads, source);
    return [
      ...keys.map((key) => read(key, kind.forUpdate)),
      ...keys.slice(0, kind.writes).map((key): Access => ['w', key, null]),
    ];
  },
};
