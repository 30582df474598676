/** Parses and validates the options that configure a partitioner, such as `--virtual-nodes` and `--table-size`. */

import {
  ALGORITHMS,
  type Algorithm,
  DEFAULTS,
  HASHES,
  type Member,
  pointsPerWeight,
  type Settings,
} from '../../../../models/kit/partitioners/index.js';
import { didYouMean, oneOf } from '../../../language/suggest.js';
import { UsageError } from '../exit.js';
import { readNumber } from '../option-values.js';

interface Setting {
  readonly option: string;
  readonly placeholder: string;
  readonly about: string;
  readonly min: number;
  readonly max: number;
  readonly whole: boolean;
}

const whole = (option: string, about: string, min: number, max: number): Setting => ({
  option,
  placeholder: 'n',
  about,
  min,
  max,
  whole: true,
});

/** Numeric settings. */
export const SETTINGS = {
  points: whole('--virtual-nodes', 'number of virtual nodes for a node of weight 1', 1, 100_000),
  ringSize: whole(
    '--ring-size',
    'minimum number of virtual nodes in all, instead of a number for each node; Envoy uses 1024',
    1,
    1_000_000,
  ),
  probes: whole('--probes', 'number of probes per key', 1, 10_000),
  tableSize: whole('--table-size', 'size of the lookup table; must be prime', 2, 2_097_143),
  capacity: whole(
    '--capacity',
    'maximum number of buckets (nodes) that the cluster can grow to',
    1,
    1_000_000,
  ),
  slots: whole('--slots', 'number of slots in the directory', 1, 131_072),
  shardSize: whole('--shard-size', 'number of nodes per tenant', 1, 1000),
  bound: {
    option: '--bound',
    placeholder: 'c',
    about: 'no node gets more than c times the mean load',
    min: 1,
    max: 1e6,
    whole: false,
  },
} as const satisfies Partial<Record<keyof Settings, Setting>>;

/** The hash functions that the user can choose. Ketama's hash is excluded, because only ketama uses it. */
export const HASH_NAMES: readonly string[] = Object.keys(HASHES).filter((name) => name !== 'ketama');

export type SettingName = keyof typeof SETTINGS;

/** Maximum number of points on a ring. */
const POINTS_MAX = 5_000_000;
/** The maximum product of slots and nodes. At this limit, assigning the slots takes a few seconds. */
const SLOTS_TIMES_NODES_MAX = 1_000_000_000;
/** The maximum total number of probes over all keys. At this limit, the lookups take a few minutes. */
const PROBES_MAX = 20_000_000_000;

/** Parses the algorithm's settings. `texts` holds the option values by setting name. */
export function readSettings(
  algorithm: Algorithm,
  texts: Readonly<Partial<Record<SettingName | 'hash', string>>>,
): Settings {
  const given = Object.entries(texts) as [SettingName | 'hash', string][];
  const settings: Record<string, number | string> = {};
  for (const [name, text] of given) {
    if (!algorithm.reads.includes(name)) throw new UsageError(notRead(algorithm, name));
    settings[name] =
      name === 'hash' ? readHash(text) : readNumber(`${SETTINGS[name].option} takes`, text, SETTINGS[name]);
  }
  if ('ringSize' in settings && 'points' in settings)
    throw new UsageError('--ring-size determines the number of virtual nodes, so leave out --virtual-nodes');
  if (settings.hash === 'murmur2' && algorithm.name !== 'modulo')
    throw new UsageError(
      `--hash murmur2 is Kafka's 31-bit hash, which is for modulo, not for ${algorithm.name}`,
    );
  // Ketama reads MD5 in its own byte order.
  if (settings.hash === 'md5' && algorithm.name === 'ketama') settings.hash = 'ketama';
  return { ...DEFAULTS, ...algorithm.defaults, ...settings };
}

/** Throws if a setting is invalid for this number of nodes or their total weight. */
export function checkSettings(
  { name, reads }: Algorithm,
  members: readonly Member[],
  settings: Settings,
): void {
  const { points, ringSize, tableSize, capacity, slots, shardSize } = settings;
  const nodes = members.length;
  const weight = members.reduce((sum, each) => sum + each.weight, 0);
  const refuse = (why: string) => {
    throw new UsageError(why);
  };
  const placed = name === 'ketama' ? nodes : weight;
  if (ringSize !== undefined && pointsPerWeight(members, ringSize) * weight > POINTS_MAX)
    refuse(
      `--ring-size: the weights differ so much that the ring needs more than ${POINTS_MAX} virtual nodes`,
    );
  if (ringSize === undefined && reads.includes('points') && points * placed > POINTS_MAX)
    refuse(
      `--virtual-nodes: ${points} per unit of weight, times a total weight of ${placed}, is more than ${POINTS_MAX}; use ${placed > POINTS_MAX ? 'lower weights' : `at most ${Math.floor(POINTS_MAX / placed)}`}`,
    );
  if (name === 'ketama' && points % 4 !== 0)
    refuse(
      `--virtual-nodes: ketama derives four positions from each hash, so use a multiple of 4, not ${points}`,
    );
  if (reads.includes('tableSize') && tableSize < nodes)
    refuse(`--table-size ${tableSize} is too small for ${nodes} nodes`);
  if (reads.includes('tableSize') && !isPrime(tableSize))
    refuse(`--table-size takes a prime, such as ${nextPrime(tableSize)}, not ${tableSize}`);
  if (reads.includes('slots') && slots < nodes) refuse(`--slots ${slots} are too few for ${nodes} nodes`);
  if (reads.includes('slots') && slots * nodes > SLOTS_TIMES_NODES_MAX)
    refuse(
      `--slots: ${slots} are too many to assign to ${nodes} nodes; use at most ${Math.floor(SLOTS_TIMES_NODES_MAX / nodes)}`,
    );
  if (reads.includes('capacity') && capacity !== 0 && capacity < nodes)
    refuse(`--capacity ${capacity} is too small for ${nodes} nodes`);
  if (reads.includes('shardSize') && shardSize > nodes)
    refuse(`--shard-size: a shard of ${shardSize} needs at least ${shardSize} nodes, but there are ${nodes}`);
}

/** Throws if looking up that many keys would take too long. */
export function checkEffort(algorithm: Algorithm, nodes: number, { probes }: Settings, keys: number): void {
  const { name, reads, probesAll = false } = algorithm;
  if (!probesAll && !reads.includes('probes')) return;
  const probeCount = probesAll ? nodes : probes;
  if (probeCount * keys > PROBES_MAX)
    throw new UsageError(
      `--keys: ${name} makes ${probeCount} probes for each key; use at most ${Math.floor(PROBES_MAX / probeCount)} keys, not ${keys}`,
    );
}

function readHash(text: string): string {
  if (HASH_NAMES.includes(text)) return text;
  throw new UsageError(
    `--hash: there is no ${text}; ${didYouMean(text, HASH_NAMES) ?? `use ${oneOf(HASH_NAMES)}`}`,
  );
}

function notRead(algorithm: Algorithm, name: SettingName | 'hash'): string {
  const option = name === 'hash' ? '--hash' : SETTINGS[name].option;
  const readers = ALGORITHMS.filter(({ reads }) => reads.includes(name)).map((each) => each.name);
  return `${algorithm.name} has no ${option}; it is for ${oneOf(readers)}`;
}

function isPrime(n: number): boolean {
  for (let by = 2; by * by <= n; by++) if (n % by === 0) return false;
  return n > 1;
}

function nextPrime(n: number): number {
  let prime = n;
  while (!isPrime(prime)) prime++;
  return prime;
}
