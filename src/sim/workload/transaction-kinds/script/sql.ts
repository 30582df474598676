/** The SQL of scripts. */
import { andThen } from '../../../../language/arguments.js';
import { fail, ok } from '../../../../language/expression.js';
import type { Read } from '../../../../language/problem.js';
import { didYouMean, oneOf } from '../../../../language/suggest.js';

const COMPARISONS = {
  '=': (a: number, b: number) => a === b,
  '<>': (a: number, b: number) => a !== b,
  '<': (a: number, b: number) => a < b,
  '<=': (a: number, b: number) => a <= b,
  '>': (a: number, b: number) => a > b,
  '>=': (a: number, b: number) => a >= b,
};

/** A condition that compares a column, optionally modulo a number, with any of `numbers`. */
export interface WhereClause {
  readonly column: 'id' | 'value';
  readonly modulo: number | undefined;
  readonly comparison: keyof typeof COMPARISONS;
  readonly numbers: readonly number[];
}

export type Query =
  | { readonly verb: 'insert'; readonly rows: readonly (readonly [id: number, value: number])[] }
  | { readonly verb: 'select'; readonly where: WhereClause | undefined; readonly forUpdate: boolean }
  | {
      readonly verb: 'update';
      readonly where: WhereClause | undefined;
      readonly adds: boolean;
      readonly value: number;
    }
  | { readonly verb: 'delete'; readonly where: WhereClause | undefined };

export type Statement =
  Query | { readonly verb: 'begin' } | { readonly verb: 'commit' } | { readonly verb: 'rollback' };

/** For each leading SQL keyword, an example and the pattern that the statement must match after {@link normal}. */
const FORMS: Readonly<Record<string, readonly [RegExp, string]>> = {
  begin: [/^begin( transaction)?$/, 'begin'],
  commit: [/^commit$/, 'commit'],
  rollback: [/^rollback$/, 'rollback'],
  abort: [/^abort$/, 'abort'],
  select: [
    /^select\*from \w+( where (?<where>.+?))?(?<lock> ?for update)?$/,
    'select * from test where id = 1 for update',
  ],
  insert: [
    /^insert into \w+(\(id,value\)| )values(?<rows>(,?\(\d+,-?\d+\))+)$/,
    'insert into test values (1, 10), (2, 20)',
  ],
  update: [
    /^update \w+ set value=(?<adds>value(?=[+-]))?(?<value>[+-]?\d+)( where (?<where>.+))?$/,
    'update test set value = value + 1 where id = 1',
  ],
  delete: [/^delete from \w+( where (?<where>.+))?$/, 'delete from test where value = 20'],
};

/** Normalises a statement to lower case, with spaces only between words and without the final semicolon. */
const normal = (sql: string): string =>
  sql
    .trim()
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/ ?([^\w ]) ?/g, '$1')
    .replace(/;$/, '');

const numbersIn = (text: string): number[] => text.match(/-?\d+/g)!.map(Number);

/** Parses a statement. `offset` is the position at which the statement starts in its script. */
export function parseStatement(sql: string, offset: number): Read<Statement> {
  const text = normal(sql);
  const wrong = (expected: string, hint?: string) => fail({ offset }, expected, sql.trim(), hint);
  if (text.includes('isolation level'))
    return wrong('begin without an isolation level', 'set the level with the store’s isolation parameter');
  if (text.includes(';')) return wrong('one statement on each line');
  const verb = /^\w*/.exec(text)![0];
  if (!Object.hasOwn(FORMS, verb))
    return wrong(oneOf(Object.keys(FORMS)), didYouMean(verb, Object.keys(FORMS)));
  const [pattern, example] = FORMS[verb]!;
  const match = pattern.exec(text);
  if (match === null) return wrong(`a statement such as ${example}`);
  const { where: condition, lock, rows, adds, value } = match.groups ?? {};
  if (verb === 'begin' || verb === 'commit') return ok({ verb });
  if (verb === 'rollback' || verb === 'abort') return ok({ verb: 'rollback' });
  if (verb === 'insert')
    return ok({ verb, rows: rows!.match(/\d+,-?\d+/g)!.map((row) => numbersIn(row) as [number, number]) });
  return andThen(parseWhere(condition, offset + sql.search(/\bwhere\b/i)), (where): Read<Statement> => {
    if (verb === 'select') return ok({ verb, where, forUpdate: lock !== undefined });
    return ok(
      verb === 'update'
        ? { verb, where, adds: adds !== undefined, value: Number(value) }
        : { verb: 'delete', where },
    );
  });
}

function parseWhere(text: string | undefined, offset: number): Read<WhereClause | undefined> {
  if (text === undefined) return ok(undefined);
  const match = /^(id|value)(?:%([1-9]\d*))?(?:(=|<>|[<>]=?)(-?\d+)| in\((-?\d+(?:,-?\d+)*)\))$/.exec(text);
  if (match === null)
    return fail({ offset }, 'one condition such as id = 1, id in (1, 2), value > 10 or value % 3 = 0', text);
  const [, column, modulo, comparison = '=', one, several] = match;
  return ok({
    column,
    modulo: modulo && Number(modulo),
    comparison,
    numbers: numbersIn(one ?? several!),
  } as WhereClause);
}

/** Whether the row exists and meets the condition. */
export function matches(where: WhereClause | undefined, id: number, value: number | undefined): boolean {
  if (value === undefined || where === undefined) return value !== undefined;
  const left = (where.column === 'id' ? id : value) % (where.modulo ?? Infinity);
  return where.numbers.some((number) => COMPARISONS[where.comparison](left, number));
}
