/** The options of `foretell maelstrom test`. Names and defaults are those of Maelstrom at 480a819, and of Jepsen's runner. */
import { Argument, type Command, Option } from 'commander';
import { EXIT, UsageError } from '../exit.js';
import { readNumber, someText, wholeNumber } from '../option-values.js';
import { common } from '../shared-options.js';

export interface MaelstromFlags {
  readonly bin: string;
  readonly workload: string;
  readonly nodeCount: number;
  readonly timeLimit: number;
  readonly rate: number;
  readonly concurrency: string;
  readonly latency: number;
  readonly latencyDist: 'constant' | 'uniform' | 'exponential';
  readonly topology: string;
  readonly nemesis?: readonly string[];
  readonly nemesisInterval: number;
  readonly availability?: number;
  readonly consistencyModels: readonly string[];
  readonly keyCount: number;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
  readonly testCount?: number;
  readonly seed?: string;
}

/** The seeds of a test with a nemesis. */
export const NEMESIS_SEEDS = 20;

const count = (name: string, description: string, byDefault: number, max = 1_000_000): Option =>
  new Option(`${name} <n>`, description).argParser(wholeNumber(name, 1, max)).default(byDefault);

const amount = (flags: string, description: string, byDefault: number, min = 0.001): Option =>
  new Option(flags, description)
    .argParser((text) =>
      readNumber(`${flags.split(' ')[0]} takes`, text, { min, max: 1_000_000, whole: false }),
    )
    .default(byDefault);

const names = (text: string): readonly string[] => text.split(',').map((each) => each.trim());

function concurrency(text: string): string {
  if (/^[1-9]\d{0,4}n?$/.test(text)) return text;
  throw new UsageError(
    `--concurrency takes a number of clients such as 10, or 2n for two per node, not "${text}"`,
  );
}

const availability = (text: string): number =>
  text === 'total' ? 1 : readNumber('--availability takes total or', text, { min: 0, max: 1, whole: false });

export function maelstromOptions(command: Command): Command {
  command
    .addArgument(new Argument('<command>', 'the command of Maelstrom').choices(['test']))
    .requiredOption(
      '--bin <path>',
      'the program: a WASI module, a folder of Go source or a JavaScript file',
      someText('--bin'),
    )
    .option(
      '-w, --workload <name>',
      'the workload, such as echo, broadcast, kafka or txn-list-append',
      'lin-kv',
    )
    .addOption(count('--node-count', 'number of nodes', 5, 1000))
    .addOption(amount('--time-limit <seconds>', 'simulated time during which clients send operations', 60))
    .addOption(amount('--rate <n>', 'approximate number of operations per second', 5))
    .option('--concurrency <n>', 'number of clients; 2n is two for each node', concurrency, '1n')
    .optionsGroup('Network and faults:')
    .addOption(
      amount('--latency <ms>', 'mean latency between nodes, and to services; 0 stands for 0.1 to 1 ms', 0, 0),
    )
    .addOption(
      new Option('--latency-dist <kind>', 'distribution of the latency')
        .choices(['constant', 'uniform', 'exponential'])
        .default('constant'),
    )
    .addOption(
      new Option('--topology <name>', 'for broadcast: the neighbours that each node is told')
        .choices(['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'])
        .default('grid'),
    )
    .option('--nemesis <faults>', 'comma-separated faults: partition, kill, pause', names)
    .addOption(
      amount(
        '--nemesis-interval <seconds>',
        'the scale of the faults, which last half and twice as long in turn',
        10,
        0.01,
      ),
    )
    .optionsGroup('Workloads and checks:')
    .option(
      '--availability <share>',
      'share of the operations that must get an answer: total, or 0 to 1',
      availability,
    )
    .addOption(
      new Option('--consistency-models <names>', 'for transactions: comma-separated isolation levels')
        .argParser(names)
        .default(['strict-serializable'], 'strict-serializable'),
    )
    .addOption(count('--key-count', 'for kafka and transactions: keys in use at a time', 10))
    .addOption(count('--max-txn-length', 'most micro-operations in a transaction', 4, 10_000))
    .addOption(
      count(
        '--max-writes-per-key',
        'for kafka and transactions: writes after which a key is replaced',
        16,
        1e9,
      ),
    )
    .option(
      '--test-count <n>',
      `number of seeds (default: 1, or ${NEMESIS_SEEDS} with --nemesis)`,
      wholeNumber('--test-count', 1, 1e9),
    )
    .option('--seed <seed>', 'first seed (default: 1)', someText('--seed'));
  command.optionsGroup('Logs:');
  for (const log of ['--log-stderr', '--log-net-send', '--log-net-recv'])
    command.option(log, 'accepted without effect; foretell replay --trace shows messages and logs');
  return common(command);
}

/** Maelstrom has the same codes for verdicts, but others for errors. */
export const asMaelstromExit = (code: typeof process.exitCode): typeof process.exitCode =>
  code === EXIT.usage ? 254 : code === EXIT.bug ? 255 : code;
