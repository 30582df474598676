/**
 * Finds the statements that never succeed because they are wrong, as with a misspelt column. PostgreSQL gives such errors
 * the class 42, "Syntax Error or Access Rule Violation". A program often hides them behind a status of 500.
 */

import type { ReportedError } from '../../../src/model/index.js';
import { type Frame, fieldOf } from '../../kit/postgres-server.js';
import { shortened } from './log.js';
import { sqlIn } from './messages.js';
import type { Command, Mistakes } from './types.js';

/** "Already exists" is the normal result of a race to create something. */
const DUPLICATES = ['42701', '42710', '42723', '42P03', '42P04', '42P05', '42P06', '42P07'];
const UNDEFINED_TABLE = '42P01';
/** A program may well try a write that a policy must refuse. */
const INSUFFICIENT_PRIVILEGE = '42501';
const WRITE = /(?<!\bFOR\s+(?:NO KEY\s+)?)\b(?:INSERT|UPDATE|DELETE|MERGE|CALL)\b/i;
const CHANGED_ROWS = /^(?:INSERT|UPDATE|DELETE|MERGE|COPY)\b.* [1-9]\d*$/;
const LITERAL = /'[^']*'|(?<![\w$])\d+/g;
const SQL_LENGTH_MAX = 80;

export class MistakeFinder implements Mistakes {
  private readonly failed = new Map<string, Frame>();
  private readonly succeeded = new Set<string>();
  /** The connections whose open transaction has changed rows. */
  private readonly writers = new Set<number>();
  private hasCommittedWrite = false;

  noteCommand(connection: number, { frames, statements, output }: Command, tags: readonly string[]): void {
    if (tags.some((tag) => CHANGED_ROWS.test(tag))) this.writers.add(connection);
    const error = output.find(({ type }) => type === 'E');
    const texts = statements.map(({ sql }) => sql);
    const done = error === undefined ? texts.length : Math.min(tags.length, texts.length - 1);
    for (const sql of texts.slice(0, done)) this.succeeded.add(sql);
    const code = (error && fieldOf(error, 'C')) ?? '';
    if (!code.startsWith('42') || DUPLICATES.includes(code)) return;
    // Some drivers prepare a statement in a command of its own.
    const sql = texts[done] ?? frames.flatMap((frame) => sqlIn(frame)?.sql ?? []).at(-1) ?? '';
    this.failed.set(shapeOf(sql), error!);
  }

  noteEnd(connection: number, isCommitted: boolean): void {
    if (this.writers.delete(connection) && isCommitted) this.hasCommittedWrite = true;
  }

  list(): readonly ReportedError[] {
    const succeeded = new Set(this.failed.size === 0 ? [] : [...this.succeeded].map(shapeOf));
    return [...this.failed].flatMap(([sql, error]) => {
      if (succeeded.has(sql)) return [];
      const code = fieldOf(error, 'C');
      const message = shortened(fieldOf(error, 'M')!, Infinity);
      return {
        text: `${message} (${code}), in ${shortened(sql, SQL_LENGTH_MAX)}`,
        preventsWrites: !this.hasCommittedWrite || (WRITE.test(sql) && code !== INSUFFICIENT_PRIVILEGE),
        isTableMissing: code === UNDEFINED_TABLE,
      };
    });
  }
}

const shapeOf = (sql: string): string => sql.replace(LITERAL, '?');
