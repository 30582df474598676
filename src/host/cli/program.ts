/**
 * Defines the commands and their options.
 *
 * Commands are loaded on demand, so that `--version` and `--help` are fast.
 */
import { Command, Option } from 'commander';
import { TIME_UNITS } from '../../analysis/history/times.js';
import { version } from '../files/version.js';
import {
  milliseconds,
  nanoseconds,
  range,
  several,
  shard,
  share,
  someText,
  wholeNumber,
} from './option-values.js';

/** Maximum number of threads; more would only use memory. */
const JOBS_MAX = 256;
/** The same maximum as in scenario files. */
const RUNS_MAX = 1_000_000;
const SEEDS_MAX = 1_000_000_000;

export const program = new Command('foretell')
  .description(
    'Simulates distributed systems: is the design correct, how fast is it, and how big must it be?',
  )
  .version(version())
  .showHelpAfterError('(foretell --help shows what there is)')
  .configureHelp({ helpWidth: 80 })
  .addHelpText(
    'after',
    '\nExit codes: 0 PASS, 1 FAIL, 2 INCONCLUSIVE, 64 a mistake in the command or a file,\n70 a bug of ours, 130 interrupted.',
  )
  .exitOverride();

runs('run')
  .description('run scenario files: verdict, numbers and a report')
  .argument('<file...>', 'scenario files')
  .option(
    '--set <path=value>',
    'change a value, such as nodes.db.count=5, or choose one alternative of the file’s section sweep, such as size=small; several times',
    several('--set'),
  )
  .addOption(untilCi())
  .addOption(sensitivity())
  .option('--spans', 'write operations of the run shown as OTLP JSON, and as trace events for Perfetto')
  .option('--open', 'write the page of foretell open beside the report, which links to it')
  .addOption(junit())
  .action(lazily(async () => (await import('./commands/run.js')).run));

program
  .command('open')
  .description('change and run a scenario in the browser: one HTML file that works offline')
  .argument('[file]', 'scenario file (default: templates to choose from)')
  .option('--set <path=value>', 'change a value first; several times', several('--set'))
  .option('--to <file>', 'write the page to this file, and do not open it', someText('--to'))
  .action(lazily(async () => (await import('./commands/open.js')).open));

runs('sweep')
  .description('run a scenario at every point of a grid of values')
  .argument('<file>', 'scenario file')
  .option(
    '--set <path=values>',
    'what to vary: a list or a range, such as nodes.db.count=3,5,7 or clients.app.arrivals=poisson(100/s..900/s:9), or on a log scale 1..1000:4log; several make a grid (default: the file’s section sweep)',
    several('--set'),
  )
  .addOption(untilCi())
  .option('--resume', 'continue an interrupted sweep')
  .action(lazily(async () => (await import('./commands/sweep.js')).sweep));

runs('compare')
  .description('run two designs with the same seeds, and show how they differ')
  .argument('<a>', 'scenario file')
  .argument('[b]', 'the second design; the first one with --set if left out')
  .option('--set <path=value>', 'change a value in the second; several times', several('--set'))
  .addOption(untilCi())
  .addOption(sensitivity())
  .action(lazily(async () => (await import('./commands/compare.js')).compare));

searches('size', precisionOption(' (default: 1%; whole numbers exactly)'))
  .description('find the smallest or the largest value that meets a goal')
  .argument('<file>', 'scenario file')
  .requiredOption('--vary <path>', 'the value to vary, such as nodes.db.count or nodes.db.count=1..9')
  .option(
    '--slo <expectation>',
    'the goal, such as "p99(app) < 200ms"; several times (default: the bounds that the file expects)',
    several('--slo'),
  )
  .addOption(sensitivity())
  .action(lazily(async () => (await import('./commands/size.js')).size));

searches('limit', precisionOption().default(0.03, '3%'))
  .description('find the load that a design holds, what gives first, and what an overload does')
  .argument('<file>', 'scenario file')
  .option('--vary <path>', 'vary this value instead of the load, such as nodes.api.count')
  .option(
    '--slo <expectation>',
    'what must hold, such as "p99(app) < 200ms"; several times (default: the bounds that the file expects)',
    several('--slo'),
  )
  .action(lazily(async () => (await import('./commands/limit.js')).limit));

common('hunt')
  .description('search for failures over many seeds, each with random faults; shrink what is found')
  .argument('<file...>', 'scenario files')
  .option('--seed <seed>', 'first seed, instead of the file’s', someText('--seed'))
  .option('--seeds <n>', 'how many seeds (default: 1000)', wholeNumber('--seeds', 1, SEEDS_MAX))
  .option('--for <duration>', 'time limit, such as 5m', milliseconds('--for'))
  .option('--resume', 'go on after the seeds that the same hunt has done before')
  .option('--all', 'go on after the first failure, and report all different ones')
  .option('--faults <range>', 'number of random faults, such as 0..6 or 3', range('--faults'))
  .option('--as-is', 'no random faults: the file as it is, with many seeds')
  .option(
    '--progress <duration>',
    'in a second phase a majority is healed, and an operation must succeed in every such interval',
    nanoseconds('--progress'),
  )
  .option('--require', 'fail if a condition that a model declares is never reached')
  .option('--shard <i/n>', 'every n-th seed, beginning with the i-th; merge combines the parts', shard)
  .option('--corpus <folder>', 'past failures to run first (default: regressions, beside or above)')
  .option('--set <path=value>', 'change a value, such as nodes.db.count=5; several times', several('--set'))
  .addOption(junit())
  .option('--no-shrink', 'do not shrink the failing case')
  .addOption(
    new Option('--shrink-for <duration>', 'time limit for shrinking')
      .argParser(milliseconds('--shrink-for'))
      .default(60_000, '1m'),
  )
  .action(lazily(async () => (await import('./commands/hunt.js')).hunt));

common('replay')
  .description('run a failure again: a scenario file, or the folder of a hunt')
  .argument('<failure>', 'such as out/raft/latest, or a minimal.yaml')
  .option('--seed <seed>', 'seed, instead of the file’s', someText('--seed'))
  .action(lazily(async () => (await import('./commands/replay.js')).replay));

program
  .command('worker')
  .description('execute runs for commands elsewhere that have --on')
  .requiredOption('--redis <address>', 'their queue, such as redis://host:6379', someText('--redis'))
  .option('--jobs <n>', 'runs at once (default: one per core)', wholeNumber('--jobs', 1, JOBS_MAX))
  .option(
    '--lock <duration>',
    'after so long without a sign of life another worker takes over (default: 30s)',
    milliseconds('--lock'),
  )
  .action(lazily(async () => (await import('./commands/worker.js')).worker));

program
  .command('merge')
  .description('combine the parts of a hunt with --shard')
  .argument('<part...>', 'their folders, or the result.json in each')
  .option('--json', 'print the result as one JSON object')
  .option('--out <folder>', 'where results go', 'out')
  .addOption(junit())
  .action(lazily(async () => (await import('./commands/merge.js')).merge));

program
  .command('determinism')
  .description('run a scenario several times, and show the first event that differs')
  .argument('<file>', 'scenario file')
  .option('--seed <seed>', 'seed, instead of the file’s', someText('--seed'))
  .option('--set <path=value>', 'change a value, such as nodes.db.count=5; several times', several('--set'))
  .addOption(
    new Option(
      '--against <what>',
      'compare with: a repetition, the other event queue, or frozen messages and records (default: again, then heap)',
    ).choices(['again', 'heap', 'freeze']),
  )
  .option('--json', 'print the result as one JSON object')
  .action(lazily(async () => (await import('./commands/determinism.js')).determinism));

program
  .command('check')
  .description('check a history recorded by this or another tool (Jepsen EDN or JSON lines)')
  .argument('<history>', 'history file')
  .option('--model <name>', 'the objects: register, kv, …; for transactions: list-append, rw-register')
  .option(
    '--checker <name>',
    'use one of Jepsen’s checkers: set-full, counter, bank, comments, …; may be repeated',
    several('--checker'),
  )
  .option('--linearizable', 'for --checker set-full: stale reads are errors')
  .option(
    '--group-size <keys>',
    'for --checker long-fork: number of keys of each read (default: that of the first)',
    wholeNumber('--group-size', 1),
  )
  .option('--accounts <names>', 'for --checker bank: all accounts, with commas (default: 0 to 7)')
  .option(
    '--total-amount <sum>',
    'for --checker bank: the sum of all balances (default: 100, as in Jepsen)',
    wholeNumber('--total-amount', 0),
  )
  .option('--negative-balances', 'for --checker bank: accounts may be overdrawn')
  .option(
    '--guarantee <name>',
    'check this guarantee instead of linearizability: read-your-writes, …, sequential, causal, no-lost-updates, bounded-staleness; may be repeated, with linearizable among them',
    several('--guarantee'),
  )
  .option(
    '--bound <limit>',
    'for bounded-staleness: how far behind a read may be, 500ms or "3 versions"; for --checker lag: how long a message may wait',
  )
  .option('--initial <json>', 'initial state: a JSON value for all keys, for transactions a map; or unknown')
  .addOption(
    new Option('--failed <meaning>', 'what a failed operation tells (default: dropped)').choices([
      'dropped',
      'observed',
    ]),
  )
  .addOption(new Option('--format <format>', 'file format').choices(['auto', 'edn', 'jsonl']).default('auto'))
  .option('--keyed', 'values are [key, value] pairs, one object per key')
  .option('--no-keyed', 'values are single values, even if they look like pairs')
  .addOption(
    new Option('--null-reads <meaning>', 'meaning of a read answered with null (default: auto)').choices([
      'auto',
      'value',
      'unknown',
    ]),
  )
  .addOption(new Option('--time-unit <unit>', 'unit of times (default: by their size)').choices(TIME_UNITS))
  .option(
    '--consistency-models <levels>',
    'for transactions: isolation levels to check, separated by commas (default: strict-serializable)',
  )
  .option('--anomalies <names>', 'for transactions: anomalies that must not occur, such as G1,G-single')
  .option('--assume <names>', 'for rw-register: guarantees: wfr-keys, sequential-keys, linearizable-keys')
  .option('--budget <steps>', 'give up as unknown after this many steps', wholeNumber('--budget', 1))
  .option('--json', 'print the result as one JSON object')
  .action(lazily(async () => (await import('./commands/check.js')).check));

program
  .command('models')
  .description('list the models, or show one with its parameters')
  .argument('[name]', 'a model, such as consensus/raft')
  .option('--json', 'print as JSON')
  .action(lazily(async () => (await import('./commands/models.js')).models));

program
  .command('theory')
  .description('print theoretical results for a station or network; without arguments, list the theories')
  .usage('[theory] [options]')
  .helpOption(false) // each theory has its own options and help
  .allowUnknownOption()
  .allowExcessArguments()
  .action(async (_, { args }: Command) => (await import('./commands/theory.js')).theory(args));

program
  .command('partition')
  .description('show which node owns which key and what moves; without arguments, list the algorithms')
  .usage('[algorithm] [options]')
  .helpOption(false) // as for `theory`
  .allowUnknownOption()
  .allowExcessArguments()
  .action(async (_, { args }: Command) => (await import('./commands/partition.js')).partition(args));

program
  .command('cache')
  .description('draw miss-ratio curves of eviction policies from a trace: which cache, and how big')
  .usage('<trace> [options]')
  .helpOption(false) // its help lists the policies, which are loaded on demand
  .allowUnknownOption()
  .allowExcessArguments()
  .action(async (_, { args }: Command) => {
    process.exitCode = await (await import('./commands/cache.js')).cache(args);
  });

program
  .command('schema')
  .description('print the JSON Schema of scenario files and of results')
  .action(lazily(async () => (await import('./commands/schema.js')).schema));

program
  .command('new')
  .description('write a scenario file to start from')
  .argument('<file>', 'the file to write, such as my-design.yaml')
  .option(
    '--template <name>',
    'a whole system: service, balancer, cache, store, work-queue, transactions or retry-storm',
  )
  .option('--model <name>', 'one model under test (default: consensus/raft)')
  .action(lazily(async () => (await import('./commands/new.js')).create));

/** Loads a command on demand; its return value, if any, is the exit code. */
function lazily<A extends unknown[]>(load: () => Promise<(...args: A) => unknown>) {
  return async (...args: A): Promise<void> => {
    const code = await (await load())(...args);
    if (typeof code === 'number') process.exitCode = code;
  };
}

function precisionOption(remark = ''): Option {
  return share('--precision <share>', `relative precision of the value found${remark}`, 0, 1);
}

/** A command that searches for a value, with the common options. */
function searches(name: string, precision: Option): Command {
  return runs(name)
    .addOption(
      new Option(
        '--goal <goal>',
        'which value to search for (default: decided by the ends of the range)',
      ).choices(['smallest', 'largest']),
    )
    .addOption(share('--confidence <share>', 'one-sided confidence of verdicts', 0.5, 1).default(0.95, '95%'))
    .addOption(precision)
    .option('--set <path=value>', 'change another value; several times', several('--set'))
    .option(
      '--surviving <fault>',
      'with this fault for the whole of every run, such as "crash(api/1)"; several times',
      several('--surviving'),
    );
}

/** A command that runs scenarios and measures figures, with the common options. */
function runs(name: string): Command {
  return common(name)
    .option('--seed <seed>', 'first seed, instead of the file’s', someText('--seed'))
    .option('--runs <n>', 'how many seeds, instead of the file’s', wholeNumber('--runs', 1, RUNS_MAX))
    .option('--png', 'write the charts as PNG too');
}

/** A command that runs scenarios, with the common options. */
function common(name: string): Command {
  return program
    .command(name)
    .option(
      '--jobs <n>',
      'number of parallel runs; does not affect the result (default: one per core, or 1 for fewer than 4 runs)',
      wholeNumber('--jobs', 1, JOBS_MAX),
    )
    .option(
      '--on <address>',
      'run on other machines, through their queue, such as redis://host:6379; see worker',
      someText('--on'),
    )
    .option('--json', 'print the result as one JSON object per file')
    .option('--out <folder>', 'where results go', 'out')
    .option('--no-report', 'write no report, only the result and the history')
    .addOption(
      new Option('--queue <kind>', 'event queue; does not affect the result')
        .choices(['fast', 'heap'])
        .default('fast'),
    )
    .option('--shuffle-ties', 'run events of the same instant in a random order drawn from the seed');
}

function sensitivity(): Option {
  return new Option(
    '--sensitivity',
    'vary each number of the file by 20%, or over its range under sweep or hunt, and name the three that matter most',
  );
}

function junit(): Option {
  return new Option('--junit <file>', 'write the results as JUnit XML too, for CI systems');
}

function untilCi(): Option {
  const description =
    'run until the 95% confidence interval of every mean latency is within this share of it, such as 1%; --runs is then the limit (default 1000)';
  return share('--until-ci <share>', description, 0, 1);
}
