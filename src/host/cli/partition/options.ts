/** Defines the options of `foretell partition`. Membership changes are applied in command-line order. */

import { Command, Option } from 'commander';
import { type Algorithm, type Change, DEFAULTS } from '../../../../models/kit/partitioners/index.js';
import { oneOf } from '../../../language/suggest.js';
import { COMMANDER_OUTPUT } from '../../files/terminal.js';
import { HELP_LAYOUT } from '../help.js';
import { readMember, readWeightChange } from './members.js';
import { HASH_NAMES, SETTINGS, type SettingName } from './settings.js';

const KEYS = '100000';

const JSON_HELP = `
Fields of the --json output (lists that are too long are null):
  balance    keys per node relative to its fair share: maxOverMean, minOverMean,
             low99 and high99 (the range that contains 99 % of the nodes), and
             standardError (population standard deviation divided by the mean)
  space      the same statistics for the hash space, if it is known exactly
  rings      maxOverMean over rings with other node names: median, min and max
  nodes      id, weight, zone, keys, share, copies, space and limit of each node
  owners     the owner of each key, in key order; likewise hashes and replicas
  moved      keys that changed owner: their share (movedRatio), the minimum
             share that must move (leastRatio), keys that moved unnecessarily
             (strays), and the keys moved between each pair of nodes (flows)
  after      balance, space, nodes and owners after all changes
  points     position and node of each virtual node on the ring

Example:
  foretell partition ring --nodes 10 --keys 100000 --remove 3`;

export interface Options {
  readonly nodes: string | undefined;
  readonly zones: string | undefined;
  readonly keys: string;
  readonly raw: boolean;
  readonly bounds: string | undefined;
  readonly replicas: string | undefined;
  readonly json: boolean;
  /** Values as text; `readSettings` parses them for the algorithm. */
  readonly settings: Readonly<Partial<Record<SettingName | 'hash', string>>>;
  readonly changes: readonly Change[];
}

export function readOptions(algorithm: Algorithm, args: readonly string[]): Options {
  const changes: Change[] = [];
  const add = (change: Change) => changes.push(change);
  const command = new Command(`foretell partition ${algorithm.name}`)
    .description(`${algorithm.about} (${algorithm.source})`)
    .configureHelp(HELP_LAYOUT)
    .addHelpText('after', JSON_HELP)
    .configureOutput(COMMANDER_OUTPUT)
    .exitOverride()
    .option(
      '--nodes <nodes>',
      'number of nodes, or their names: in a,b=2,c@eu, b has weight 2 and c is in zone eu',
    )
    .option(
      '--zones <zones>',
      'number of zones, or their names; nodes without a zone are assigned round-robin',
    )
    .option(
      '--keys <keys>',
      'a file with one key per line, comma-separated keys (a single key needs a trailing comma), or a count, which generates the keys 0, 1, 2, …',
      KEYS,
    )
    .option('--raw', 'treat the keys as hashes: decimal or hexadecimal numbers below 2^64')
    .option('--replicas <k>', 'show the k nodes that hold each key, in different zones if there are any')
    .optionsGroup('Membership changes:')
    .option(
      '--add <node>',
      'add a node, written as in --nodes; changes are applied in the order given',
      (text) => add({ kind: 'add', member: readMember('--add', text) }),
    )
    .option('--remove <id>', 'remove a node', (id) => add({ kind: 'remove', id }))
    .option('--weight <id=w>', 'change the weight of a node', (text) => add(readWeightChange(text)))
    .optionsGroup('Algorithm:');
  if (algorithm.name === 'range')
    command.option('--bounds <keys>', 'lower bounds of all ranges except the first, such as g,n,t');
  addSettings(command, algorithm);
  command.option('--json', 'print one JSON object').parse(args, { from: 'user' });
  const { nodes, zones, keys, raw, replicas, bounds, json, virtualNodes, ...rest } = command.opts();
  if (virtualNodes !== undefined) rest.points = virtualNodes;
  const names = new Set<string>([...Object.keys(SETTINGS), 'hash']);
  const settings = Object.fromEntries(Object.entries(rest).filter(([name]) => names.has(name)));
  return { nodes, zones, keys, raw: raw === true, bounds, replicas, json: json === true, settings, changes };
}

/**
 * Registers the options of all algorithms, so that an option of another algorithm gets a helpful error. The help lists
 * only the options of this algorithm.
 */
function addSettings(command: Command, { reads, defaults }: Algorithm): void {
  const usual = { ...DEFAULTS, ...defaults, capacity: 'twice the nodes, at least 64', ringSize: 'none' };
  const add = (name: SettingName | 'hash', flags: string, about: string) =>
    command.addOption(
      new Option(flags, `${about} (default: ${usual[name] === 'ketama' ? 'md5' : usual[name]})`).hideHelp(
        !reads.includes(name),
      ),
    );
  add(
    'hash',
    '--hash <name>',
    `the hash function of keys and, except in ketama, of nodes: ${oneOf(HASH_NAMES)}`,
  );
  for (const [name, { option, placeholder, about }] of Object.entries(SETTINGS))
    add(name as SettingName, `${option} <${placeholder}>`, about);
}
