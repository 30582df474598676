/** Shows progress on stderr: as one changing line on a terminal, or as a log with a line every ten seconds. */

import { basename } from 'node:path';
import { formatCount } from '../../analysis/format.js';
import type { Shown } from '../../experiment/run/runs.js';
import type { RunClock } from '../../experiment/run/simulate/clock-listener.js';
import { formatDuration, formatRatio } from '../../kernel/format.js';
import { isConfined } from '../files/confinement.js';
import { harmless } from '../files/terminal.js';
import { send } from '../mcp/messages.js';

export interface ProgressOptions {
  /** Prints a line every ten seconds, even if stderr is not a terminal. */
  readonly logProgress?: boolean;
}

export interface ProgressLine {
  /** `text` is called only if it is time to print. */
  show(path: string, text: () => string): void;
  /** Erases the line on a terminal. */
  end(): void;
}

const EVERY_MS = 100;
const LOG_EVERY_MS = 10_000;
const SEND_EVERY_MS = 1000;
const SHOW_AFTER_MS = 300;
const WIPE = '\r\u001b[K';

/** A label begins with the path of a file, and may go on with a rate such as `40/s`. */
const withoutFolder = (label: string): string => label.replace(/^.*?(?=: |$)/, (path) => basename(path));

let isLineShown = false;

/** Erases the progress line of a terminal, so that other output can take its place. */
export function eraseProgress(): void {
  if (isLineShown) process.stderr.write(WIPE);
  isLineShown = false;
}

/** Creates the progress line of a command. It prints nothing if the command ends quickly. */
export function progressLine({ logProgress = false }: ProgressOptions): ProgressLine {
  if (isConfined()) return sentProgress();
  const { stderr } = process;
  if (!logProgress && stderr.isTTY !== true) return { show() {}, end() {} };
  let next = performance.now() + (logProgress ? LOG_EVERY_MS : SHOW_AFTER_MS);
  return {
    show(path, text) {
      const now = performance.now();
      if (now < next) return;
      next = now + (logProgress ? LOG_EVERY_MS : EVERY_MS);
      const line = harmless(`${withoutFolder(path)}: ${text()}`);
      // Truncate the line to the terminal's width, because a wrapped line cannot be erased.
      stderr.write(logProgress ? `${line}\n` : `${WIPE}${line.slice(1 - (stderr.columns || Infinity))}`);
      isLineShown = !logProgress;
    },
    end: eraseProgress,
  };
}

/**
 * Formats the progress line, for example `120 of 500 runs, 2 workers, 40.0/s, 10 s left`, or, if runs are long,
 * `0 of 5 runs, 1,200 of 4,000 s simulated, 3 min left`. It has no time unless the number of runs or a time limit is known.
 *
 * @param clocks the simulated times of the runs in progress, oldest first
 */
export function progressText(
  { runs, atMost = false, isEarly = false, limitMs = Infinity }: Shown & { readonly isEarly?: boolean },
  done: number,
  ms: number,
  workers?: number,
  clocks: readonly RunClock[] = [],
): string {
  const most = atMost || runs === undefined ? 'at most ' : '';
  const wholeMs = ((runs ?? Infinity) * ms) / workedOf(done, clocks);
  const leftMs = isEarly ? Infinity : Math.max(0, Math.min(wholeMs, limitMs) - ms);
  const [clock] = clocks;
  return [
    ...(runs === 1 && clock ? [] : [`${done}${runs === undefined ? '' : ` of ${most}${runs}`} runs`]),
    ...(workers === undefined ? [] : [formatCount(workers, 'worker')]),
    clock ? simulatedText(clock) : `${((done / ms) * 1000).toFixed(1)}/s`,
    ...(clock?.soFar ? [provisionalText(clock.soFar)] : []),
    ...(clock?.refused ? [`not compiled: ${clock.refused}`] : []),
    ...(Number.isFinite(leftMs) ? [`${most}${timeText(leftMs / 1000)} left`] : []),
  ].join(', ');
}

const provisionalText = ({ p99, errors }: NonNullable<RunClock['soFar']>): string =>
  `${p99 === undefined || errors > 0.01 ? `${formatRatio(errors)} failed` : `p99 ${formatDuration(p99)}`} so far`;

/** A run is slow while its code is being compiled, so its speed is measured after this time, and for as long again. */
const STARTING_MS = 3000;

/** The number of runs that are done, with the fractions of those in progress. */
export const workedOf = (done: number, clocks: readonly RunClock[]): number =>
  clocks.reduce((sum, { now, duration }) => sum + now / duration, done);

/** Returns a function that takes the elapsed time and the work done, and gives the time per run in ms once it is known. */
export function createSpeedometer(): (ms: number, worked: number) => number | undefined {
  let firstMs: number | undefined;
  let start: { readonly ms: number; readonly worked: number } | undefined;
  return (ms, worked) => {
    // A run stays at time 0 while its warm start is prepared.
    if (worked === 0) return undefined;
    firstMs ??= ms;
    if (ms - firstMs < STARTING_MS) return undefined;
    start ??= { ms, worked };
    return ms - start.ms < STARTING_MS || worked <= start.worked
      ? undefined
      : (ms - start.ms) / (worked - start.worked);
  };
}

/** Returns a function that takes the elapsed time and the runs done. Once the speed is known, it gives the time left, once. */
export function createTimeNotice({
  runs,
  atMost,
  announcesTime,
}: Shown): (ms: number, done: number) => string | undefined {
  const timeOfRun = createSpeedometer();
  let isDue = announcesTime === true;
  return (ms, done) => {
    const runMs = isDue ? timeOfRun(ms, done) : undefined;
    if (runMs === undefined || runs === undefined || done >= runs) return undefined;
    isDue = false;
    const time = timeText(((runs - done) * runMs) / 1000);
    return `the remaining ${formatCount(runs - done, 'seed')} will take about ${time}${atMost ? ', unless one fails' : ''}. --runs or --for changes that.`;
  };
}

export const LONG_RUN_MS = 3_600_000;

/** Says so if the first run would take more than an hour. That is more often a mistyped value than an intention. */
export function longRunNotice(wholeMs: number, clock: RunClock): string | undefined {
  if (wholeMs < LONG_RUN_MS) return undefined;
  return `at its present speed, one run would take about ${timeText(wholeMs / 1000)} (${formatDuration(0 + clock.now)} of ${formatDuration(0 + clock.duration)} simulated so far). Check the arrival rates and the duration`;
}

function simulatedText({ now, duration }: RunClock): string {
  const [size, unit] = duration < 10e9 ? [1e6, 'ms'] : [1e9, 's'];
  return `${formatCount(Math.floor(now / size))} of ${formatCount(Math.round(duration / size))} ${unit} simulated`;
}

export function timeText(seconds: number): string {
  if (seconds < 120) return `${seconds.toFixed(0)} s`;
  if (seconds > 2 * 86_400) return formatCount(Math.round(seconds / 86_400), 'day');
  return seconds < 7200 ? `${(seconds / 60).toFixed(0)} min` : `${(seconds / 3600).toFixed(1)} h`;
}

/** Sends progress to the MCP server that started this command. */
function sentProgress(): ProgressLine {
  let next = performance.now() + SHOW_AFTER_MS;
  return {
    show(path, text) {
      if (performance.now() < next) return;
      next = performance.now() + SEND_EVERY_MS;
      send({ progress: `${withoutFolder(path)}: ${text()}` });
    },
    end() {},
  };
}
