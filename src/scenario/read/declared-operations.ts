/** Reads the top-level key `operations`, which declares operation names as reads or writes. */

import { entriesIn, type Node } from '../../language/document.js';
import { entriesOf, join, type ParseContext, plain, quoted, received } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { type DeclaredOperations, READS } from '../../model/operations.js';
import { TXN } from '../../model/transaction.js';
import type { Groups } from '../../sim/declared-groups.js';
import { OTHER } from '../../sim/steps/index.js';
import type { ScenarioContext } from '../context.js';

const PATH = 'operations';
const KINDS = ['read', 'write'];
/** Names whose meaning clients and checkers already know. */
const RESERVED = [...KINDS, 'cas', 'append', TXN, OTHER];
/** The paths that an experiment could vary to add or remove the only sender of an operation. */
const MAY_CHANGE_SENT = /^faults|^(clients|nodes)(\.[^.]+(\.params)?)?$|\.operations/;

/** Reads `{ view: read, upload: write }`. Entries with an error are left out. */
export function readDeclaredOperations(context: ParseContext, node: Node | undefined): DeclaredOperations {
  const expected = 'operation names with their kinds, such as { view: read, upload: write }';
  const entries = node === undefined ? [] : entriesOf(context, node, PATH, expected);
  const declared: Record<string, 'read' | 'write'> = {};
  for (const { key: f, keyOffset, value } of entries) {
    const path = join(PATH, f);
    const kind = plain(value);
    const wrongName = (name: string, hint?: string) =>
      context.reportAt(keyOffset, path, { expected: name, received: quoted(f), hint });
    if (kind !== 'read' && kind !== 'write')
      context.report(value, path, { expected: oneOf(KINDS), received: received(value), hint: hintFor(kind) });
    else if (!NAME.test(f))
      wrongName('a name that starts with a letter and has only letters, digits, - and _');
    else if (RESERVED.includes(f) || (kind === 'write' && READS.includes(f)))
      wrongName('an operation name of your own', `${f} has a fixed meaning, so remove this entry`);
    else declared[f] = kind;
  }
  return declared;
}

const hintFor = (kind: unknown): string | undefined =>
  typeof kind === 'number' || String(kind).endsWith('%')
    ? 'the shares of operations belong to a client group, under clients'
    : didYouMean(String(kind), KINDS);

/**
 * Reports declared names that are never used, or that have a fixed meaning in a model. `used` is `undefined` if any
 * operation may be used.
 */
export function checkDeclaredOperations(
  context: ScenarioContext,
  node: Node | undefined,
  declared: DeclaredOperations,
  groups: Groups,
  used: ReadonlySet<string> | undefined,
): void {
  const isVaried = context.varied.some((path) => MAY_CHANGE_SENT.test(path));
  for (const { key: f, keyOffset } of entriesIn(node)) {
    if (!Object.hasOwn(declared, f)) continue;
    const report = (expected: string, hint: string) =>
      context.reportAt(keyOffset, join(PATH, f), { expected, received: quoted(f), hint });
    const owner = [...groups.values()].find(({ model }) => Object.hasOwn(model?.operations ?? {}, f));
    const sender = [...groups.values()].find((each) => each.transactions?.some(({ name }) => name === f));
    if (owner !== undefined)
      report(
        'an operation name of your own',
        `${f} has a fixed meaning in ${owner.name}, so choose another name`,
      );
    else if (used === undefined || isVaried || used.has(f)) continue;
    else if (sender !== undefined)
      report(
        'an operation that is not a transaction',
        `${sender.name} defines ${f} under transactions, so remove this entry`,
      );
    else
      report(
        `an operation that the scenario uses${used.size === 0 ? '' : `: ${oneOf(used)}`}`,
        didYouMean(f, used) ?? `remove this entry, or add ${f} to the operations of a client group`,
      );
  }
}
