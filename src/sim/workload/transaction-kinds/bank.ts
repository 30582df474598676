/** `transfer` and `audit`: Jepsen's bank test. Accounts start at 0 and have credit, so stores need no initial data. */
import {
  countParameter,
  distinctKeys,
  read,
  type TransactionKeyword,
  type UpdateMethod,
  updateMethodParameter,
} from './keyword.js';

export interface Transfer {
  readonly kind: 'transfer';
  readonly max: number;
  readonly credit: number;
  readonly by: UpdateMethod;
}

export interface Audit {
  readonly kind: 'audit';
}

export const transfer: TransactionKeyword<Transfer> = {
  name: 'transfer',
  about:
    'Moves an amount between 1 and `max` from one account to another. Accounts start at 0. The transfer is declined if the account would be overdrawn by more than `credit`. With `by=read-write`, the application reads the balances and writes new ones. With `by=for-update`, it also locks the rows that it reads. With `by=add`, the store updates the balances in place.',
  example: 'transfer(20, by=for-update)',
  arguments: {
    max: countParameter(5),
    credit: countParameter(100),
    by: updateMethodParameter('read-write'),
  },
  data: () => 'numbers',
  draw(kind, source) {
    const [from, to] = distinctKeys(2, source) as [number, number];
    const amount = 1 + Math.floor(source.uniform() * kind.max);
    if (kind.by === 'add')
      return [
        ['add', from, -amount],
        ['at-least', [from], -kind.credit],
        ['add', to, amount],
      ];
    const locks = kind.by === 'for-update';
    return [
      read(from, locks),
      read(to, locks),
      ['at-least', [from], amount - kind.credit],
      ['w+', from, -amount],
      ['w+', to, amount],
    ];
  },
};

export const audit: TransactionKeyword<Audit> = {
  name: 'audit',
  about: 'Reads all accounts, so that their total can be checked.',
  example: 'audit',
  arguments: {},
  data: () => undefined,
  needsKeys: true,
  draw: (_, { keys }) => Array.from({ length: Math.max(2, keys) }, (_, key) => read(key)),
};
