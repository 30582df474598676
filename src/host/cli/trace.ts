/** `foretell replay --trace`: prints the log of a run. */

import { writeSync } from 'node:fs';
import { formatInstant } from '../../analysis/format.js';
import { writeLog } from '../../experiment/explain/chain/log.js';
import type { Runner } from '../../experiment/run/runs.js';
import { withWarmUp } from '../../experiment/run/warm-up.js';
import { runProcedureHere } from '../../experiment/run-one.js';
import { chooseTimes } from '../../experiment/verdict/times/horizon.js';
import type { Instant } from '../../kernel/time.js';
import { didYouMean } from '../../language/suggest.js';
import type { Scenario } from '../../scenario/scenario.js';
import { openScenario } from '../files/scenario-file.js';
import { harmless } from '../files/terminal.js';
import { UsageError } from './exit.js';

export interface TraceOptions {
  readonly trace?: boolean;
  readonly node?: readonly string[];
  readonly key?: readonly string[];
  readonly from?: Instant;
  readonly to?: Instant;
  readonly seed?: string;
  readonly json?: boolean;
}

const FILTERS = ['node', 'key', 'from', 'to'] as const;
/** Lines are written in chunks of about this many characters. */
const CHUNK = 16_384;

/** Throws a {@link UsageError} if the options contradict each other. */
export function checkTraceOptions(options: TraceOptions): void {
  const { trace, json, from = 0, to = Infinity } = options;
  const filter = FILTERS.find((name) => options[name] !== undefined);
  if (!trace && filter !== undefined)
    throw new UsageError(`--${filter} filters the log, so it needs --trace`);
  if (trace && json) throw new UsageError('--trace prints text, so it cannot be combined with --json');
  if (from > to)
    throw new UsageError(`--from (${formatInstant(from)}) is later than --to (${formatInstant(to)})`);
}

export async function printTrace(file: string, options: TraceOptions, runner: Runner): Promise<void> {
  const { node: nodes = [], key: keys = [], from = 0, to = Infinity } = options;
  const loaded = await openScenario(file).load([]);
  for (const name of nodes) checkNode(name, loaded.scenario);
  const seed = options.seed ?? loaded.scenario.seed;
  const { models } = loaded;
  const scenario = withWarmUp(
    runProcedureHere(chooseTimes(loaded.scenario, models, { needsFullSize: true }), models),
    models,
    [seed],
  );
  let chunk = '';
  const flush = () => {
    const isOpen = write(chunk);
    chunk = '';
    return isOpen;
  };
  const { lines, record } = writeLog(
    scenario,
    models,
    { ...runner.options, seed },
    { nodes, keys, from, to },
    (line) => {
      chunk += `${harmless(line)}\n`;
      return chunk.length < CHUNK || flush();
    },
  );
  flush();
  if (lines > 0) return;
  if (from > record.endedAt)
    throw new UsageError(
      `--from (${formatInstant(from)}) is after the end of the run (${formatInstant(record.endedAt)})`,
    );
  const used = new Set(
    record.clients.flatMap(({ operations }) =>
      operations.flatMap(({ key }) =>
        key == null ? [] : [typeof key === 'string' ? key : JSON.stringify(key)],
      ),
    ),
  );
  if (keys.length > 0 && used.size > 0 && !keys.some((key) => used.has(key)))
    throw new UsageError(
      `--key: no operation uses the key "${keys[0]}"; the first keys are ${[...used].slice(0, 5).join(', ')}`,
    );
  runner.report('no step matches the filters');
}

function checkNode(name: string, { nodes, clients }: Scenario): void {
  const groups = [...nodes, ...clients];
  const [, group, number = '1'] = /^(.*?)(?:\/([1-9]\d*))?$/s.exec(name)!;
  if (groups.some((each) => each.name === group && (Number(number) <= each.count || 'lifecycle' in each)))
    return;
  const ranges = groups.map((each) =>
    each.count === 1 ? `${each.name}/1` : `${each.name}/1 to ${each.name}/${each.count}`,
  );
  const isKnown = groups.some((each) => each.name === group);
  const hint = isKnown
    ? undefined
    : didYouMean(
        group!,
        groups.map((each) => each.name),
      );
  throw new UsageError(
    `--node: there is no node or group "${name}"; ${hint ?? `the nodes are ${ranges.join(', ')}`}`,
  );
}

/**
 * Writes to standard output and waits for a slow reader, because a run never yields to the event loop. Returns false if
 * the reader has closed the pipe.
 */
function write(text: string): boolean {
  const bytes = Buffer.from(text);
  for (let done = 0; done < bytes.length;)
    try {
      done += writeSync(1, bytes, done);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE') return false;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
    }
  return true;
}
