/** Reads `unknown`, which lists the settings whose real values are not known, such as capacities missing from traces. */
import type { Node } from '../../language/document.js';
import {
  itemsOf,
  join,
  type ParseContext,
  type PathProblem,
  plain,
  received,
} from '../../language/section.js';
import type { Scenario } from '../scenario.js';
import { nodeIn, type Override, textIn } from '../settings.js';

const EXAMPLE = 'nodes.api.params.cores';
const PATH = /^(((nodes|clients)\.[^.]+|network)\.\S+|expect)$/;
const GUESS_KEYS = ['setting', 'guess', 'reason'];
const NO_VALUE: Node = { kind: 'scalar', value: null, text: '', offset: -1, exact: false };

/** Returns the problems of the file if it had all these values. Each `offset` is that of the path. */
type Check = (
  all: readonly { readonly path: string; readonly value: Node; readonly offset: number }[],
) => readonly PathProblem[];

/**
 * Returns the listed paths that have no value in `root`, and the guesses that neither the file nor `settings` have
 * replaced. With `check`, also reports paths that name no setting.
 */
export function readUnknown(
  context: ParseContext,
  root: Node,
  settings: readonly Override[] = [],
  check?: Check,
): Pick<Scenario, 'unknown' | 'unknownAtLeast' | 'guesses'> {
  const unset: { path: string; value: Node; offset: number; at: string }[] = [];
  const guesses: { setting: string; reason: string }[] = [];
  const bounds: Record<string, number> = {};
  for (const [index, item] of itemsOf(
    context,
    nodeIn(root, 'unknown'),
    'unknown',
    `[ ${EXAMPLE} ]`,
  ).entries()) {
    const at = join('unknown', index);
    const node = (item.kind === 'map' && nodeIn(item, 'setting')) || item;
    const path = plain(node);
    if (typeof path !== 'string' || !PATH.test(path)) {
      const expected = `the path of a setting, such as ${EXAMPLE}`;
      context.report(node, at, { expected, received: received(node), hint: undefined });
    } else if (item.kind === 'map' && nodeIn(item, 'atLeast') === undefined) {
      const reason = reasonOf(context, item, at);
      const isKept = isSame(nodeIn(root, path), nodeIn(item, 'guess'));
      if (isKept && !settings.some((each) => each.path === path)) guesses.push({ setting: path, reason });
    } else if (textIn(root, path) === undefined) {
      unset.push({ path, value: NO_VALUE, offset: node.offset, at });
      if (item.kind === 'map') bounds[path] = lowerBoundOf(context, item, at);
    }
  }
  // Report only problems in a path. Problems with the placeholder value have a different offset and are ignored.
  for (const problem of (unset.length > 0 && check?.(unset)) || []) {
    const own = unset.find(
      ({ path, offset }) => problem.offset >= offset && problem.offset < offset + path.length,
    );
    if (own !== undefined) context.reportAt(problem.offset, own.at, problem);
  }
  const paths = new Set(unset.map(({ path }) => path));
  return {
    ...(paths.size > 0 && { unknown: [...paths] }),
    ...(Object.keys(bounds).length > 0 && { unknownAtLeast: bounds }),
    ...(guesses.length > 0 && { guesses }),
  };
}

const isSame = (a: Node | undefined, b: Node | undefined): boolean =>
  JSON.stringify(a && plain(a)) === JSON.stringify(b && plain(b));

function lowerBoundOf(context: ParseContext, item: Node & { kind: 'map' }, at: string): number {
  const node = nodeIn(item, 'atLeast')!;
  const least = plain(node);
  if (typeof least === 'number' && Number.isSafeInteger(least) && least > 0 && item.entries.length === 2)
    return least;
  context.report(item, at, {
    expected: 'the keys setting and atLeast, with a whole number above 0',
    received: item.entries.length === 2 ? received(node) : 'further keys',
    hint: 'such as { setting: nodes.api.params.threads, atLeast: 60 }',
  });
  return 1;
}

function reasonOf(context: ParseContext, item: Node & { kind: 'map' }, at: string): string {
  const node = nodeIn(item, 'reason');
  const reason = node && plain(node);
  const other = item.entries.find(({ key }) => !GUESS_KEYS.includes(key));
  if (typeof reason !== 'string' || other !== undefined)
    context.report(item, at, {
      expected: 'a guess with the keys setting, guess and reason',
      received: other === undefined ? 'no text for reason' : `the key ${other.key}`,
      hint: `such as { setting: ${EXAMPLE}, guess: 1, reason: The CPU limit is not known. }`,
    });
  return String(reason);
}
