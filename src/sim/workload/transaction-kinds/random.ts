/** Transactions of random reads and writes: the workloads of Elle (Kingsbury and Alvaro, VLDB 2020). */
import type { Access } from '../../../model/transaction.js';
import { countParameter, forUpdate, read, type TransactionKeyword, tooLong } from './keyword.js';

export interface Random {
  readonly kind: 'list-append' | 'registers';
  readonly length: number;
  readonly reads: number;
  readonly forUpdate: boolean;
}

export interface ReadOnly {
  readonly kind: 'read-only';
  readonly length: number;
}

const random = (name: Random['kind'], write: 'append' | 'w', about: string): TransactionKeyword<Random> => ({
  name,
  about,
  example: `${name}(6, reads=80%)`,
  arguments: { length: countParameter(4), reads: { kind: 'ratio', default: '50%' }, forUpdate },
  data: () => (write === 'w' ? 'registers' : 'lists'),
  misfit: ({ length }) => tooLong(length),
  draw(kind, source) {
    const ops: Access[] = [];
    for (let i = 0; i < kind.length; i++) {
      const key = source.key();
      ops.push(source.uniform() < kind.reads ? read(key, kind.forUpdate) : [write, key, null]);
    }
    return ops;
  },
});

export const listAppend = random(
  'list-append',
  'append',
  'Reads and appends to lists at random keys. This workload reveals the most anomalies. Each key is replaced by a new one after 32 appends.',
);

export const registers = random('registers', 'w', 'Reads and overwrites registers at random keys.');

export const readOnly: TransactionKeyword<ReadOnly> = {
  name: 'read-only',
  about: 'Reads the given number of random keys.',
  example: 'read-only(10)',
  arguments: { length: countParameter(4) },
  data: () => undefined,
  misfit: ({ length }) => tooLong(length),
  draw: ({ length }, source) => Array.from({ length }, () => read(source.key())),
};
