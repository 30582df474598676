/** The options that several commands share. */
import { type Command, Option } from 'commander';
import { bytes, milliseconds, several, share, someText, wholeNumber } from './option-values.js';

/** The maximum number of worker threads. */
export const JOBS_MAX = 256;
/** Maximum number of runs. Scenario files have the same limit. */
export const RUNS_MAX = 1_000_000;

export const LIMIT_DEFAULTS = { confidence: 0.95, precision: 0.03 };

export function precisionOption(remark = ''): Option {
  return share('--precision <share>', `relative precision of the value found${remark}`, 0, 1);
}

/** Adds the options of a command that searches for a value. */
export function searches(command: Command, precision: Option): Command {
  return runs(command, 'for each value, until it is decided or has used its budget')
    .addOption(
      new Option(
        '--goal <goal>',
        'whether to find the smallest or the largest value (default: inferred from the results at both ends of the range)',
      ).choices(['smallest', 'largest']),
    )
    .addOption(
      share('--confidence <share>', 'one-sided confidence level of verdicts', 0.5, 1).default(
        LIMIT_DEFAULTS.confidence,
        '95%',
      ),
    )
    .addOption(precision)
    .option('--set <path=value>', 'override a value in every run; repeatable', several('--set'))
    .option(
      '--surviving <fault>',
      'keep this fault active throughout every run, such as "crash(api/1)" or "zone(us-a)"; "zone" and "region" try the loss of each; repeatable',
      several('--surviving'),
    )
    .addOption(noAdvice('do not simulate changes to confirm the bottleneck, or the loop behind a collapse'));
}

/** Adds the options of a command that runs scenarios and reports metrics. */
export const runs = (command: Command, byDefault: string): Command => seeded(common(command), byDefault);

export function seeded(command: Command, byDefault: string): Command {
  return command
    .option('--seed <seed>', 'first seed (default: the file’s seed)', someText('--seed'))
    .option(
      '--runs <n>',
      `number of runs, one per seed (default: ${byDefault})`,
      wholeNumber('--runs', 1, RUNS_MAX),
    )
    .option(
      '--for <duration>',
      'stop after this time, such as 30s, and print the best result so far',
      milliseconds('--for'),
    )
    .option('--png', 'also write the charts as PNG');
}

/** Adds the options of `foretell calibrate`. It needs several runs, because their spread is its estimate of the noise. */
export function calibrates(command: Command): Command {
  return common(command)
    .requiredOption(
      '--measured <level...>',
      'one measurement per load level: a load test or traces, as PATH or PATH@135/s, or numbers such as rate=135/s,mean=130ms,p99=728ms',
    )
    .option(
      '--fit <path=low..high>',
      'a whole number or a duration to fit, such as nodes.api.params.cores=1..16; repeatable',
      several('--fit'),
    )
    .option('--set <path=value>', 'override a value in every run; repeatable', several('--set'))
    .option('--seed <seed>', 'first seed (default: the file’s seed)', someText('--seed'))
    .option('--runs <n>', 'number of runs at each load', wholeNumber('--runs', 3, RUNS_MAX), 10)
    .option('--png', 'also write the chart as PNG');
}

/** Adds the options of a command that runs scenarios and keeps its result. */
export const common = (command: Command): Command =>
  simulates(command)
    .option('--out <folder>', 'folder for results', 'out')
    .option('--no-report', 'skip the report; write only the result');

/** Adds the options of every command that runs scenarios. */
export function simulates(command: Command): Command {
  return command
    .option(
      '--jobs <n>',
      'number of parallel runs; does not affect the result (default: one per core, or 1 while the work is too short to pay for a thread)',
      wholeNumber('--jobs', 1, JOBS_MAX),
    )
    .option(
      '--on <address>',
      'send the runs to workers through this job queue, such as redis://host:6379; see foretell worker',
      someText('--on'),
    )
    .addOption(verbose())
    .option('--json', 'print the result as one JSON object per file')
    .addOption(logProgress())
    .addOption(
      new Option(
        '--engine <kind>',
        'auto compiles the scenario if it can, and general uses the slower reference engine; does not affect the result',
      )
        .choices(['auto', 'general'])
        .default('auto'),
    )
    .addOption(
      new Option(
        '--queue <kind>',
        'implementation of the simulator’s event queue; does not affect the result',
      )
        .choices(['fast', 'heap'])
        .default('fast'),
    )
    .option('--shuffle-ties', 'run simultaneous events in a random order that depends on the seed');
}

export function verbose(): Option {
  return new Option('--verbose', 'print the complete result instead of a summary');
}

export function logProgress(): Option {
  return new Option(
    '--log-progress',
    'print a line of progress every ten seconds, even if stderr is not a terminal',
  );
}

export function history(): Option {
  return new Option(
    '--history',
    'write the histories of the reported run, even if no correctness check has failed',
  );
}

export function sensitivity(): Option {
  return new Option(
    '--sensitivity',
    'test whether the answer holds if a number in the file is off by 20% (or varies over its range under sweep or hunt)',
  );
}

export function junit(): Option {
  return new Option('--junit <file>', 'also write the results as JUnit XML, for CI systems');
}

export function force(what: string): Option {
  return new Option('--force', `replace ${what} even if Foretell did not write it`);
}

export function untilCi(): Option {
  const description =
    'add runs until the 95% confidence interval of every mean latency is within this share of the mean, such as 1%; --runs then sets the maximum (default: 1000)';
  return share('--until-ci <share>', description, 0, 1);
}

/** The options of `estimate`. */
export const estimates = (command: Command): Command =>
  command
    .option('--set <path=value>', 'override a value, or select a named variant; repeatable', several('--set'))
    .addOption(
      share('--utilisation <share>', 'the utilisation for which groups are sized', 0, 1).default(0.7, '70%'),
    )
    .addOption(
      share(
        '--node-availability <share>',
        'the availability of a node that no recurring fault hits',
        0,
        1,
      ).default(0.999, '99.9%'),
    )
    .option(
      '--record-size <size>',
      'the size of one write, such as 2kB, for stores that do not specify it',
      bytes('--record-size'),
    )
    .option('--json', 'print the result as one JSON object');

export function noAdvice(
  help = 'after a failure, do not simulate changes to find its cause and remedies',
): Option {
  return new Option('--no-advice', help).env('FORETELL_NO_ADVICE');
}
