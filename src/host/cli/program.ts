/**
 * Defines the commands and their options.
 *
 * Commands are loaded on demand, so that `--version` and `--help` are fast.
 */

import { Command, Option } from 'commander';
import { TIME_UNITS } from '../../analysis/history/times.js';
import { COMMANDER_OUTPUT } from '../files/terminal.js';
import { version } from '../files/version.js';
import { HELP_LAYOUT } from './help.js';
import { maelstromOptions } from './maelstrom/options.js';
import {
  instant,
  milliseconds,
  nanoseconds,
  range,
  several,
  shard,
  share,
  someText,
  wholeNumber,
} from './option-values.js';
import {
  calibrates,
  common,
  estimates,
  force,
  history,
  JOBS_MAX,
  junit,
  LIMIT_DEFAULTS,
  noAdvice,
  precisionOption,
  runs,
  searches,
  seeded,
  sensitivity,
  simulates,
  untilCi,
  verbose,
} from './shared-options.js';

const SEEDS_MAX = 1_000_000_000;
const SLO_HELP =
  'a bound to meet in addition to the expectations in the file, such as "p99(app) < 200ms"; repeatable. To ignore the expectations in the file, add --set "expect=[]"';

export const program = new Command('foretell')
  .description(
    'Simulates distributed systems: is the design correct, how fast is it, and how big must it be?',
  )
  .version(version())
  .showHelpAfterError('(run foretell --help for a list of commands)')
  .configureHelp(HELP_LAYOUT)
  .configureOutput(COMMANDER_OUTPUT)
  .addHelpText(
    'after',
    '\nTo start:\n  foretell new my-design.yaml\n  foretell run my-design.yaml\n\nExit codes: 0 PASS, 1 FAIL, 2 INCONCLUSIVE, 64 error in the command or a file,\n70 internal error, 130 interrupted.',
  )
  .exitOverride();

runs(program.command('run'), 'the file’s runs, or until the bounds are decided')
  .description('run scenario files, print verdicts and metrics, and write a report')
  .argument('<file...>', 'scenario files, or folders with them')
  .option(
    '--set <path=value>',
    'override a value, such as nodes.db.count=5, or select a named variant from the file’s sweep, such as size=small; repeatable',
    several('--set'),
  )
  .addOption(untilCi())
  .option('--sensitivity', 'find the changes that gain most, and the capacity that can be given up')
  .addOption(noAdvice())
  .addOption(history())
  .option('--spans', 'export traces of the reported run as OTLP JSON and as Perfetto trace events')
  .option('--open', 'also write the interactive page of foretell open, and open the report')
  .addOption(junit())
  .addOption(force('the JUnit file'))
  .action(lazily(async () => (await import('./commands/run.js')).run));

program
  .command('validate')
  .description('check scenario files for errors without running them')
  .argument('<file...>', 'scenario files, or folders with them')
  .option('--set <path=value>', 'override a value, as foretell run does; repeatable', several('--set'))
  .option('--json', 'print the problems and warnings as one JSON object per file')
  .action(lazily(async () => (await import('./commands/validate.js')).validate));

program
  .command('resolve')
  .description('print a scenario as one file, with its included files and the values of its variables')
  .argument('<file>', 'scenario file')
  .option('--set <path=value>', 'override a value, as foretell run does; repeatable', several('--set'))
  .action(lazily(async () => (await import('./commands/resolve.js')).resolve));

program
  .command('open')
  .description('edit and run a scenario in the browser, as one HTML file that works offline')
  .argument('[file]', 'scenario file (default: show a choice of templates)')
  .option('--set <path=value>', 'override a value before opening; repeatable', several('--set'))
  .option('--out <file>', 'write the page to this HTML file instead of opening it', someText('--out'))
  .addOption(force('the HTML file'))
  .addOption(noAdvice())
  .action(lazily(async () => (await import('./commands/open.js')).open));

estimates(program.command('estimate'))
  .description('estimate load, bottleneck, size, cost and availability without a simulation')
  .argument('<file>', 'scenario file')
  .action(lazily(async () => (await import('./commands/estimate.js')).estimate));

runs(program.command('sweep'), 'the file’s runs, or until the bounds are decided')
  .description('run a scenario at every point of a grid of values')
  .argument('<file>', 'scenario file')
  .option(
    '--vary <path>',
    'a value to sweep, as for size: a range (nodes.db.count=3..6), a list (nodes.db.count=1,2,4), or only a path, for a quarter to four times its value; repeat the option to form a grid',
    several('--vary'),
  )
  .option(
    '--set <path=values>',
    'the values to sweep: a list (nodes.db.count=3,5,7), a range (clients.app.arrivals=poisson(100/s..900/s:9)) or a logarithmic range (1..1000:4log); repeat the option to form a grid. Several values replace the file’s sweep; a single value keeps that sweep and applies to every point',
    several('--set'),
  )
  .addOption(untilCi())
  .option('--resume', 'continue an interrupted sweep')
  .action(lazily(async () => (await import('./commands/sweep.js')).sweep));

runs(program.command('compare'), 'the file’s runs, or as many as a pass needs, and at least 3')
  .description('run two designs with the same seeds, and show how they differ')
  .argument(
    '<file...>',
    'two scenario files, or one that --set changes; with --against, any files and folders',
  )
  .addOption(
    new Option(
      '--against <ref>',
      'compare each changed scenario with its version in git where this branch left the ref, such as main, and print a Markdown comment',
    )
      .argParser(someText('--against'))
      .conflicts('sensitivity'),
  )
  .option(
    '--set <path=value>',
    'override a value in the second design, or with --against in both; repeatable',
    several('--set'),
  )
  .addOption(untilCi())
  .addOption(sensitivity())
  .action(lazily(async () => (await import('./commands/compare.js')).compare));

searches(program.command('size'), precisionOption(' (default: 3%, or 10% for CPU and memory)'))
  .description('find the smallest or the largest value that meets an SLO')
  .argument('<file>', 'scenario file')
  .option(
    '--vary <path>',
    'the value to vary, such as nodes.db.count or nodes.db.count=1..9; repeat it to find the cheapest combination',
    several('--vary'),
  )
  .option('--pods <group>', 'find the cheapest count, CPU and memory of a node group', someText('--pods'))
  .option('--slo <expectation>', SLO_HELP, several('--slo'))
  .addOption(sensitivity())
  .action(lazily(async () => (await import('./commands/size.js')).size));

searches(program.command('limit'), precisionOption().default(LIMIT_DEFAULTS.precision, '3%'))
  .description('find the maximum sustainable load, the bottleneck, and whether the design can collapse')
  .argument('<file>', 'scenario file')
  .option('--vary <path>', 'vary this value instead of the load, such as nodes.api.count')
  .option('--slo <expectation>', SLO_HELP, several('--slo'))
  .option('--margin', 'find the smallest size of each trigger after which the system stays down, by load')
  .option('--mean-time', 'estimate the mean time until a vulnerable design collapses by chance')
  .action(lazily(async () => (await import('./commands/limit.js')).limit));

seeded(simulates(program.command('report')), 'until the verdict is decided')
  .description(
    'write a design document with capacity, latency and failure modes, compare options, or join stored results',
  )
  .argument(
    '<source...>',
    'a scenario file; or the folder or the report of a result, or out/NAME for all results of a scenario',
  )
  .option('--set <path=value>', 'override a value in every run; repeatable', several('--set'))
  .addOption(noAdvice('do not simulate changes to confirm the bottleneck, or to find a remedy'))
  .option(
    '--title <text>',
    'title of the document (default: the name of the first scenario)',
    someText('--title'),
  )
  .option(
    '--out <folder>',
    'folder for report.md, report.html and the charts',
    someText('--out'),
    'out/report',
  )
  .addOption(force('a file in the folder'))
  .action(lazily(async () => (await import('./commands/report.js')).report));

common(program.command('hunt'))
  .description('search for failures in many runs with random faults, and shrink the failing case')
  .argument('<file...>', 'scenario files')
  .option('--seed <seed>', 'first seed (default: the file’s seed)', someText('--seed'))
  .option(
    '--runs <n>',
    'number of runs, one per seed (default: 1000, or 100 with programs, and more if runs are cheap)',
    wholeNumber('--runs', 1, SEEDS_MAX),
  )
  .option('--for <duration>', 'time limit, such as 5m', milliseconds('--for'))
  .addOption(
    new Option('--exhaustive', 'try every order of events in small cases, in place of random runs').conflicts(
      ['seed', 'runs', 'resume', 'asIs', 'require', 'shard'],
    ),
  )
  .option('--resume', 'continue an earlier hunt, skipping the seeds that it has completed')
  .option('--all', 'continue after the first failure, and report every distinct failure')
  .option('--faults <range>', 'number of random faults, such as 0..6 or 3', range('--faults'))
  .option('--as-is', 'run the file unchanged with many seeds, without random faults')
  .option(
    '--progress <duration>',
    'also check liveness: end the faults on a majority of the nodes, then require a successful operation in every interval of this length',
    nanoseconds('--progress'),
  )
  .addOption(noAdvice())
  .option('--require', 'fail if a coverage condition declared by a model is never reached')
  .option(
    '--shard <i/n>',
    'run only every n-th seed, starting with the i-th; foretell merge combines the shards',
    shard,
  )
  .option(
    '--corpus <folder>',
    'folder of past failures to run first (default: regressions, in the file’s folder or its parent)',
  )
  .option('--set <path=value>', 'override a value, such as nodes.db.count=5; repeatable', several('--set'))
  .addOption(junit())
  .addOption(force('the JUnit file'))
  .option('--no-shrink', 'do not shrink the failing case')
  .addOption(
    new Option('--shrink-for <duration>', 'time limit for shrinking')
      .argParser(milliseconds('--shrink-for'))
      .default(60_000, '1m'),
  )
  .action(lazily(async () => (await import('./commands/hunt.js')).hunt));

common(program.command('replay'))
  .description('rerun a failure that a hunt has found')
  .argument('<failure>', 'the hunt’s result folder, such as out/raft/latest, or its minimal.yaml')
  .option('--seed <seed>', 'seed (default: the file’s seed)', someText('--seed'))
  .option('--trace', 'print every step of every node, with its changes of state, instead of the result')
  .option(
    '--node <name>',
    'with --trace, only this node or group, such as db/1; repeatable',
    several('--node'),
  )
  .option('--key <key>', 'with --trace, only the steps that concern this key; repeatable', several('--key'))
  .option('--from <time>', 'with --trace, start at this simulated time, such as 1.5s', instant('--from'))
  .option('--to <time>', 'with --trace, end at this simulated time', instant('--to'))
  .option('--png', 'also write the charts as PNG')
  .addOption(history())
  .action(lazily(async () => (await import('./commands/replay.js')).replay));

program
  .command('import')
  .description('write a scenario from traces, load tests, Kubernetes manifests and Compose files')
  .argument('<file...>', 'files or folders, which may be compressed with gzip')
  .option('--out <file>', 'the scenario file to write', 'imported.yaml')
  .option('--force', 'replace the file if it exists')
  .option('--count <group=n>', 'the nodes of a group; repeatable', several('--count'))
  .option('--cores <group=n>', 'the cores of each node; repeatable', several('--cores'))
  .option(
    '--threads <group=n>',
    'the requests that each node serves at once; repeatable',
    several('--threads'),
  )
  .option(
    '--pool <caller.callee=n>',
    'the connection pool of each calling node; repeatable',
    several('--pool'),
  )
  .option(
    '--timeout <caller.callee=duration>',
    'the timeout of one attempt; repeatable',
    several('--timeout'),
  )
  .option('--attempts <caller.callee=n>', 'the most attempts of a call; repeatable', several('--attempts'))
  .addOption(
    share(
      '--sampling <share>',
      'the share of the requests that were traced (default: what the spans state, or all)',
      0,
      1,
      { allowsUpper: true },
    ),
  )
  .action(lazily(async () => (await import('./commands/import.js')).importFiles));

calibrates(program.command('calibrate'))
  .description('compare a scenario with measurements, and fit its unknown parameters')
  .argument('<file>', 'scenario file')
  .action(lazily(async () => (await import('./commands/calibrate.js')).calibrate));

program
  .command('worker')
  .description('execute runs that other machines submit with --on')
  .requiredOption('--on <address>', 'address of the job queue, such as redis://host:6379', someText('--on'))
  .option('--jobs <n>', 'number of parallel runs (default: one per core)', wholeNumber('--jobs', 1, JOBS_MAX))
  .option(
    '--lock <duration>',
    'time without a heartbeat after which another worker takes over a job (default: 30s)',
    milliseconds('--lock'),
  )
  .action(lazily(async () => (await import('./commands/worker.js')).worker));

program
  .command('merge')
  .description('combine the results of a hunt that was split with --shard')
  .argument('<part...>', 'the result folder or result.json of each shard')
  .addOption(verbose())
  .option('--json', 'print the result as one JSON object')
  .option('--out <folder>', 'folder for results', 'out')
  .addOption(junit())
  .addOption(force('the JUnit file'))
  .action(lazily(async () => (await import('./commands/merge.js')).merge));

program
  .command('determinism')
  .description('run a scenario several times, and show the first event that differs')
  .argument('<file>', 'scenario file')
  .option('--seed <seed>', 'seed (default: the file’s seed)', someText('--seed'))
  .option('--set <path=value>', 'override a value, such as nodes.db.count=5; repeatable', several('--set'))
  .addOption(
    new Option(
      '--against <what>',
      'how to perform the second run: again repeats it unchanged, heap uses the reference event queue, and freeze makes messages and records immutable (default: again, then heap)',
    ).choices(['again', 'heap', 'freeze']),
  )
  .option('--json', 'print the result as one JSON object')
  .action(lazily(async () => (await import('./commands/determinism.js')).determinism));

program
  .command('check')
  .description('check a history recorded by this or another tool (Jepsen EDN or JSON lines)')
  .argument('<history>', 'history file')
  .option(
    '--object <type>',
    'data type of the history: register, cas-register, kv, set, queue, …; for transactions: list-append or rw-register; or a file that exports your own specification',
  )
  .option(
    '--expect <expectation>',
    'the property to check, written as in scenario files (the group name is optional): linearizable, serializable, read-your-writes, "staleness < 500ms", set-full, "lag < 5s", bank, kafka, …; repeatable (default with --object: linearizable, or strict-serializable for transactions)',
    several('--expect'),
  )
  .optionsGroup('Checkers:')
  .option('--linearizable', 'for set-full: treat stale reads as errors')
  .option(
    '--group-size <keys>',
    'for long-fork: number of keys in each read (default: as in the first read)',
    wholeNumber('--group-size', 1),
  )
  .option(
    '--accounts <names>',
    'for bank: comma-separated list of all accounts (default: 0 to 7, or the accounts that most reads show)',
  )
  .option(
    '--total-amount <sum>',
    'for bank: the sum of all balances (default: 100 for the accounts 0 to 7, as in Jepsen)',
    wholeNumber('--total-amount', 0),
  )
  .option('--negative-balances', 'for bank: allow accounts to be overdrawn')
  .option('--anomalies <names>', 'for transactions: anomalies that must not occur, such as G1,G-single')
  .option(
    '--assume <names>',
    'for rw-register: assumptions about the version order: wfr-keys, sequential-keys, linearizable-keys',
  )
  .option(
    '--budget <steps>',
    'stop with an inconclusive verdict after this many search steps',
    wholeNumber('--budget', 1),
  )
  .optionsGroup('Reading the history:')
  .option(
    '--initial <json>',
    'initial state: a JSON value for all keys, a map by key (transactions only), or unknown',
  )
  .addOption(
    new Option(
      '--failed <meaning>',
      'how to treat failed operations: dropped (the default) ignores them; observed takes a failed compare-and-set as evidence that the value was different',
    ).choices(['dropped', 'observed']),
  )
  .addOption(new Option('--format <format>', 'file format').choices(['auto', 'edn', 'jsonl']).default('auto'))
  .option('--keyed', 'treat values as [key, value] pairs, and check each key separately')
  .option('--no-keyed', 'never treat values as [key, value] pairs')
  .addOption(
    new Option(
      '--null-reads <meaning>',
      'whether null in a read is a real value or an unknown result (default: auto)',
    ).choices(['auto', 'value', 'unknown']),
  )
  .addOption(
    new Option('--time-unit <unit>', 'unit of timestamps (default: inferred from their magnitude)').choices(
      TIME_UNITS,
    ),
  )
  .optionsGroup('Output:')
  .option('--json', 'print the result as one JSON object, and write no report')
  .option('--out <folder>', 'folder for the report of a failure', 'out')
  .option('--no-report', 'skip the report')
  .action(lazily(async () => (await import('./commands/check.js')).check));

maelstromOptions(program.command('maelstrom'))
  .description(
    'test a program that speaks Maelstrom’s protocol, with the options and exit codes of Maelstrom',
  )
  .action(lazily(async () => (await import('./commands/maelstrom.js')).maelstrom));

program
  .command('models')
  .description('list the models, show the parameters of a model, or find the model for a product')
  .argument(
    '[name]',
    'a model, such as consensus/raft, a product, such as redis or nginx, or a term, such as rate-limiter',
  )
  .option('--json', 'print as JSON')
  .action(lazily(async () => (await import('./commands/models.js')).models));

program
  .command('theory')
  .description('compute queueing-theory results; without arguments, list the available formulas')
  .usage('[theory] [options]')
  .helpOption(false) // each theory has its own options and help
  .allowUnknownOption()
  .allowExcessArguments()
  .action(async (_, { args }: Command) => (await import('./commands/theory.js')).theory(args));

program
  .command('partition')
  .description(
    'show how keys are assigned to nodes and how many move; without arguments, list the partitioners',
  )
  .usage('[partitioner] [options]')
  .helpOption(false) // each partitioner has its own options and help
  .allowUnknownOption()
  .allowExcessArguments()
  .action(async (_, { args }: Command) => (await import('./commands/partition.js')).partition(args));

program
  .command('cache')
  .description('compute miss-ratio curves from a trace, to choose an eviction policy and a cache size')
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
  .description('create a scenario file from a template')
  .argument('<file>', 'the file to write, such as my-design.yaml')
  .option(
    '--template <name>',
    'the system to start from: web-stack (the default), service, balancer, cache, store, quorums, consistent-hashing, work-queue, transactions, retry-storm, or a design or outage from scenarios/README.md, such as chat',
  )
  .option('--model <name>', 'create a scenario that tests this model, instead of using a template')
  .action(lazily(async () => (await import('./commands/new.js')).create));

program
  .command('mcp')
  .description('serve coding assistants with the Model Context Protocol, on stdin and stdout')
  .argument('[folder]', 'the only folder to read and write (default: the working directory)')
  .option('--allow-code', 'let scenarios run custom models, plugins and programs, which are not confined')
  .option('--jobs <n>', 'number of parallel runs of each call', wholeNumber('--jobs', 1, JOBS_MAX))
  .action(lazily(async () => (await import('../mcp/server.js')).mcp));

/** Loads a command on demand; its return value, if any, is the exit code. */
function lazily<A extends unknown[]>(load: () => Promise<(...args: A) => unknown>) {
  return async (...args: A): Promise<void> => {
    const code = await (await load())(...args);
    if (typeof code === 'number') process.exitCode = code;
  };
}
