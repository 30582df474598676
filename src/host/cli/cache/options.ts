/** Options of `foretell cache` and their help. */

import { Command, Option } from 'commander';
import { POLICIES, type PolicyName } from '../../../../models/kit/eviction/index.js';
import { wrap } from '../../../../reports/pages/terminal-text.js';
import { parseQuantity, type QuantityKind } from '../../../language/quantity.js';
import { COMMANDER_OUTPUT } from '../../files/terminal.js';
import { type Columns, ROLES, type Stated } from '../../traces/columns.js';
import { FORMATS } from '../../traces/requests.js';
import { UsageError } from '../exit.js';
import { HELP_LAYOUT } from '../help.js';
import { known, nanoseconds, several, someText, wholeNumber } from '../option-values.js';
import type { ProgressOptions } from '../progress.js';
import type { OutputOptions } from '../results.js';
import { logProgress } from '../shared-options.js';
import { readSizes, SIZES, type Sizes } from './sizes.js';

const NAMES: readonly PolicyName[] = POLICIES.map(({ name }) => name);
const PROGRAMS = ['redis', 'memcached'];
/** The product versions that were measured, written as in scenario files. */
const VERSIONS = ['redis@7.0', 'memcached@1.6'];
const DEFAULT_POLICIES = 'lru,fifo,arc,w-tinylfu,sieve,s3-fifo';

/** Nanoseconds per time unit, for the units that traces use. */
export const NS = { s: 1e9, ms: 1e6, us: 1e3, ticks: 100, ns: 1 } as const;

export interface CacheOptions extends OutputOptions, ProgressOptions, Stated {
  readonly trace: string;
  readonly policies: readonly PolicyName[];
  readonly sizes: Sizes;
  readonly requests?: number;
  readonly warmUp?: number;
  readonly sample?: number;
  readonly seed: string;
  readonly operations?: boolean;
  readonly valueSize?: number;
  /** Requests per second. */
  readonly rate?: number;
  readonly timeUnit?: keyof typeof NS;
  readonly ttl?: number;
  readonly jitter?: number;
  readonly admitAfter?: number;
  readonly admitShare?: number;
  readonly admitSize?: number;
  readonly maxmemorySamples?: number;
}

const MORE_HELP = `
Eviction policies:
  ${wrap(NAMES.join(', '), 78).join('\n  ')}

Examples:
  foretell cache requests.csv.zst --eviction lru,sieve,belady --sizes 64MiB,1GiB
  foretell cache 'zipf(100000, 1)' --eviction lru --sizes 100..100000:7log
  foretell cache 'zipf(100000, 1)' --like redis --rate 100000/s --sizes 10000`;

export function readOptions(args: readonly string[]): CacheOptions {
  const command = new Command('foretell cache')
    .description(
      'Replays a trace through eviction policies at several sizes, and draws their miss-ratio curves.',
    )
    .configureHelp(HELP_LAYOUT)
    .addHelpText('after', MORE_HELP)
    .configureOutput(COMMANDER_OUTPUT)
    .exitOverride()
    .argument(
      '<trace>',
      'a trace file (plain, gzip or zstd), - for standard input, or a key distribution such as zipf(100000, 0.99)',
    )
    .option(
      '--eviction <names>',
      `comma-separated eviction policies, or all (default: ${DEFAULT_POLICIES}; with --like: lru)`,
      several('--eviction'),
    )
    .option(
      '--sizes <sizes>',
      `cache sizes in entries (1000,5000), bytes (4096B,64MiB), shares of the working set (1%,10%), or a range (1MiB..1GiB:6log) (default: ${SIZES})`,
      several('--sizes'),
    )
    .option(
      '--like <program>',
      `use the eviction policies of this program: ${PROGRAMS.join(' or ')}`,
      readProgram,
    )
    .optionsGroup('Reading the trace:')
    .option('--format <format>', `${FORMATS.join(', ')} (default: detected from the content)`, (text) =>
      known('format', text, FORMATS),
    )
    .option(
      '--columns <columns>',
      `which columns of the trace hold the fields ${ROLES.join(', ')}, such as key=2,size=3+4 (default: taken from the header)`,
      readColumns,
    )
    .option(
      '--requests <n>',
      'stop after this many requests (default for generated keys: ten per key, from 1M to 100M)',
      wholeNumber('--requests', 1),
    )
    .option('--warm-up <n>', 'exclude the first n requests from the statistics', wholeNumber('--warm-up', 0))
    .addOption(
      quantity(
        '--sample <share>',
        'estimate miss ratios by simulating only this share of the keys (SHARDS sampling)',
        'ratio',
        '1%',
      ),
    );
  addEntryOptions(command);
  command
    .option('--seed <seed>', 'seed for generated keys, sampling and random policies', someText('--seed'), '1')
    .option('--json', 'print the result as one JSON object')
    .option('--out <folder>', 'folder for results', 'out')
    .option('--no-report', 'skip the report; write only the result and rows.csv')
    .addOption(logProgress())
    .option('--png', 'also write the charts as PNG')
    .parse(args.length === 0 ? ['--help'] : args, { from: 'user' });
  const {
    like,
    eviction: policy = [like ? 'lru' : DEFAULT_POLICIES],
    sizes = [SIZES],
    ...rest
  } = command.opts();
  return {
    ...(rest as CacheOptions),
    trace: command.args[0]!,
    policies: readPolicies(policy.join(), like),
    sizes: readSizes(sizes.join()),
  };
}

/** Adds the options for the writes, sizes, timing, expiry and admission of entries. */
function addEntryOptions(command: Command): void {
  command
    .option(
      '--operations',
      'apply the trace’s writes (with their TTL) and deletes, and count only reads (default: every request is a read)',
    )
    .addOption(quantity('--value-size <size>', 'the size of every entry', 'size', '1KiB'))
    .addOption(
      quantity(
        '--rate <rate>',
        'a fixed request rate that replaces the trace’s timestamps',
        'rate',
        '10000/s',
      ),
    )
    .addOption(
      new Option(
        '--time-unit <unit>',
        'unit of timestamps; a tick is 100 ns (default: inferred from their magnitude)',
      ).choices(Object.keys(NS)),
    )
    .optionsGroup('Expiry, admission and eviction:')
    .option('--ttl <duration>', 'entries expire after this time', nanoseconds('--ttl'))
    .addOption(quantity('--jitter <share>', 'shorten each TTL at random by up to this share', 'ratio', '10%'))
    .option(
      '--admit-after <n>',
      'cache a key only after it has missed n times recently',
      wholeNumber('--admit-after', 1, 255),
    )
    .addOption(quantity('--admit-share <share>', 'admit a new key with this probability', 'ratio', '50%'))
    .addOption(quantity('--admit-size <size>', 'do not admit entries larger than this size', 'size', '1MiB'))
    .option(
      '--maxmemory-samples <n>',
      'number of keys that Redis samples for each eviction (default: 5)',
      wholeNumber('--maxmemory-samples', 1, 64),
    );
}

/** An option that takes a quantity above 0. */
const quantity = (flags: string, about: string, kind: QuantityKind, example: string): Option =>
  new Option(flags, `${about}, such as ${example}`).argParser((text) => {
    const read = parseQuantity(kind, text);
    if (read.ok && read.value > 0) return read.value;
    throw new UsageError(`${flags.split(' ')[0]} takes a ${kind} above 0, such as ${example}, not "${text}"`);
  });

const readProgram = (text: string): string =>
  known('program', text, [...PROGRAMS, ...VERSIONS]).split('@')[0]!;

/**
 * Parses policy names. The spellings of libCacheSim (`S3FIFO`, `TwoQ`) and of Redis (`allkeys-lru`) are also accepted.
 */
function readPolicies(text: string, like: string | undefined): PolicyName[] {
  const plain = (name: string) =>
    name
      .toLowerCase()
      .replace(/allkeys|[-_ ]/g, '')
      .replace('two', '2');
  const own = NAMES.filter((name) => PROGRAMS.find((program) => name.startsWith(program)) === like);
  const policies = text.split(',').flatMap((token) => {
    if (token === 'all') return own;
    const name = like === undefined || token.startsWith(like) ? token : `${like}-${token}`;
    return NAMES.find((each) => plain(each) === plain(name)) ?? known('policy', name, like ? own : NAMES);
  });
  return [...new Set(policies)];
}

function readColumns(text: string): Columns {
  const mistake = new UsageError(
    `--columns takes column numbers, counted from 1, and must include key, as in time=1,key=2,size=3+4, not "${text}"`,
  );
  const columns: Columns = Object.fromEntries(
    text.split(',').map((part) => {
      const [, role, numbers] = /^\s*([\w-]+)=([1-9]\d{0,2}(?:\+[1-9]\d{0,2})*)$/.exec(part) ?? [];
      if (numbers === undefined || (role !== 'size' && numbers.includes('+'))) throw mistake;
      return [known('column', role!, ROLES), numbers.split('+').map(Number)];
    }),
  );
  if (columns.key === undefined) throw mistake;
  return columns;
}
