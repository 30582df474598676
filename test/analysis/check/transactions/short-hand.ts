/**
 * Parses histories with one string per transaction. `x+1` appends, `x=1` writes, `x:1,2` reads, and `x:` reads an empty
 * value. Attributes precede a `|`: the outcome (`fail`, `info`), the process (`p3`), and the start and end (`@2-5`).
 */
import { expect } from 'vitest';
import type { TransactionOptions, TransactionResult } from '../../../../src/analysis/check/transactions.js';
import { checkTransactions } from '../../../../src/analysis/check/transactions.js';
import type { Json } from '../../../../src/analysis/history/history.js';
import type { MicroOp, Transaction } from '../../../../src/analysis/history/transaction.js';

export function transactionsOf(texts: readonly string[], lists: boolean): Transaction[] {
  return texts.map((text, id) => {
    const [before, after] = text.includes('|') ? text.split('|') : ['', text];
    const tokens = (before ?? '').split(' ');
    const span = tokens.map((token) => /^@(\d+)-(\d+)$/.exec(token)).find((match) => match !== null);
    const process = tokens.map((token) => /^p(\d+)$/.exec(token)?.[1]).find((name) => name !== undefined);
    const outcome = tokens.includes('fail') ? 'fail' : tokens.includes('info') ? 'info' : 'ok';
    return {
      id,
      index: id,
      process: Number(process ?? id),
      outcome,
      start: span === undefined ? -Infinity : Number(span?.[1]),
      end: outcome === 'info' ? Infinity : Number(span?.[2] ?? id),
      steps: (after ?? '')
        .trim()
        .split(/\s+/)
        .filter((token) => token !== '')
        .map((token) => stepOf(token, lists)),
    };
  });
}

function stepOf(token: string, lists: boolean): MicroOp {
  const match = /^(\w+)([+=:])(.*)$/.exec(token);
  const [, key = '', sign, value = ''] = match ?? expect.fail(`no step: ${token}`);
  if (sign === '+') return ['append', key, Number(value)];
  if (sign === '=') return ['w', key, Number(value)];
  const values: Json = value === '' ? null : value.split(',').map(Number);
  return ['r', key, lists ? values : (values?.[0] ?? null)];
}

export type SearchInput = Omit<TransactionOptions, 'model'>;

export const lists = (texts: readonly string[], options: SearchInput = {}): TransactionResult =>
  checkTransactions(transactionsOf(texts, true), { model: 'list-append', ...options });

export const registers = (texts: readonly string[], options: SearchInput = {}): TransactionResult =>
  checkTransactions(transactionsOf(texts, false), { model: 'rw-register', ...options });

/** All anomaly types that were found, whether or not they were requested. */
export const found = ({ counts }: TransactionResult): string[] => Object.keys(counts).sort();
