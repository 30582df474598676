/** `foretell partition`: shows which node owns each key, how even the load is, and which keys move when nodes change. */

import {
  ALGORITHMS,
  type Algorithm,
  type Change,
  changed,
  type Layout,
  layoutOf,
  type Member,
  membersAfter,
} from '../../../../models/kit/partitioners/index.js';
import { oneOf } from '../../../language/suggest.js';
import { pasteable } from '../../files/pasteable.js';
import { printJson, printText } from '../../files/terminal.js';
import { UsageError } from '../exit.js';
import { expandCount, known, wholeNumber } from '../option-values.js';
import { readKeys } from '../partition/keys.js';
import { checkChange, readNodes } from '../partition/members.js';
import { readOptions } from '../partition/options.js';
import { resultOf } from '../partition/result.js';
import { checkEffort, checkSettings, readSettings } from '../partition/settings.js';
import { listing, partitionText } from '../partition/text.js';

/** Maximum number of keys listed in the text. */
const NAMED_MAX = 20;

/**
 * Runs the command. `args` holds all arguments after `foretell partition`. Without arguments, it lists the algorithms.
 */
export function partition(args: readonly string[]): void {
  const [subcommand, ...rest] = args;
  if (subcommand === undefined || subcommand === '--help' || subcommand === '-h') {
    printText(pasteable(listing()));
    return;
  }
  const algorithm = findAlgorithm(subcommand);
  const { raw, json, changes, ...options } = readOptions(algorithm, rest);
  if (options.nodes === undefined)
    throw new UsageError(`--nodes is missing: give the number of nodes or their names, such as 10 or a,b,c`);
  const { members, numbered } = readNodes(expandCount(options.nodes), options.zones);
  checkWeights(algorithm, members);
  const settings = { ...readSettings(algorithm, options.settings), raw };
  checkSettings(algorithm, members, settings);
  const plain = layoutOf(algorithm.name, members, settings);
  const layout = options.bounds === undefined ? plain : withBounds(plain, options.bounds);
  if (raw && algorithm.name === 'range')
    throw new UsageError('range partitions by key, not by hash; remove --raw');
  const keys = readKeys(options.keys, layout.settings);
  checkEffort(algorithm, members.length, settings, keys.length);
  checkChanges(algorithm, layout, changes, numbered);
  const replicas =
    options.replicas === undefined ? undefined : wholeNumber('--replicas', 1, 100)(options.replicas);
  const result = resultOf({ algorithm, layout, keys, changes, replicas, numbered });
  const named = Array.from({ length: Math.min(keys.length, NAMED_MAX) }, (_, i) => keys.at(i).text);
  if (json) printJson(result);
  else printText(partitionText(result, named));
}

function findAlgorithm(subcommand: string): Algorithm {
  if (subcommand.startsWith('-'))
    throw new UsageError(
      'the partitioner must be the first argument, as in: foretell partition ring --nodes 10',
    );
  const names = ALGORITHMS.map(({ name }) => name);
  return ALGORITHMS[names.indexOf(known('algorithm', subcommand, names))]!;
}

function checkWeights({ name, weighted }: Algorithm, members: readonly Member[]): void {
  const heavy = members.find(({ weight }) => weight !== 1);
  if (weighted || heavy === undefined) return;
  const others = ALGORITHMS.filter((each) => each.weighted).map((each) => each.name);
  throw new UsageError(
    `${name} does not support weights, but ${heavy.id} has weight ${heavy.weight}; use ${oneOf(others)}`,
  );
}

/** Checks that the membership changes can be applied in the given order. */
function checkChanges(
  algorithm: Algorithm,
  start: Layout,
  changes: readonly Change[],
  numbered: boolean,
): void {
  let layout = start;
  for (const change of changes) {
    const { members, vacant } = layout;
    checkChange(members, change);
    if (change.kind !== 'remove') checkWeights(algorithm, [asMember(change)]);
    if (change.kind === 'add') {
      const next = `${members.length}`;
      if (algorithm.removesLast && numbered && change.member.id !== next)
        throw new UsageError(
          `--add ${change.member.id}: ${algorithm.name} numbers its nodes consecutively; the next is ${next}`,
        );
      if (algorithm.name === 'anchor' && vacant.length === 0)
        throw new UsageError(`--add: all ${members.length} buckets are in use; use a larger --capacity`);
    }
    if (change.kind !== 'remove') checkSettings(algorithm, membersAfter(members, change), layout.settings);
    layout = changed(layout, change);
  }
}

const asMember = (change: Exclude<Change, { kind: 'remove' }>): Member =>
  change.kind === 'add' ? change.member : { id: change.id, weight: change.weight, zone: '' };

function withBounds(layout: Layout, text: string): Layout {
  const bounds = text.split(',');
  const wanted = layout.members.length - 1;
  if (bounds.length !== wanted)
    throw new UsageError(
      `--bounds: ${layout.members.length} nodes need ${wanted} bounds between them, not ${bounds.length}`,
    );
  if (bounds.some((bound, i) => bound === '' || (i > 0 && bound <= bounds[i - 1]!)))
    throw new UsageError(`--bounds takes keys in ascending order, such as g,n,t, not "${text}"`);
  return { ...layout, bounds };
}
