/** The progress line on a terminal. */
import { basename } from 'node:path';
import { formatCount } from '../../analysis/format.js';
import type { Progress, Runner } from '../../experiment/runs.js';

type Shown = Parameters<Runner['progress']>[0];

const EVERY_MS = 100;
const SHOW_AFTER_MS = 300;
export const WIPE = '\r\u001b[K';

/** @param workers returns the current number of remote workers, if there are any */
export function createProgress(work: Shown, workers: () => number | undefined): Progress {
  const { show, end } = progressLine(work.label);
  return {
    update: (done, before = '') => show((ms) => `${before}${progressText(work, done, ms, workers())}`),
    end,
  };
}

/** Prints nothing if stderr is not a terminal or the work ends quickly. `text` receives the time since the start. */
export function progressLine(path: string): { show(text: (ms: number) => string): void; end(): void } {
  const { stderr } = process;
  if (stderr.isTTY !== true) return { show() {}, end() {} };
  const began = performance.now();
  let last = 0;
  return {
    show(text) {
      const now = performance.now();
      if (now - began < SHOW_AFTER_MS || now - last < EVERY_MS) return;
      last = now;
      const line = `${basename(path)}: ${text(now - began)}`;
      // Truncate the line to the terminal's width, because a wrapped line cannot be erased.
      stderr.write(`${WIPE}${line.slice(1 - (stderr.columns || Infinity))}`);
    },
    end: () => void stderr.write(WIPE),
  };
}

/** Formats the progress line, for example `120 of 500 runs, 2 workers, 40.0/s, 10 s left`. */
export function progressText(
  { runs, atMost = false, limitMs = Infinity }: Shown,
  done: number,
  ms: number,
  workers?: number,
): string {
  const most = atMost ? 'at most ' : '';
  const leftMs = Math.min((((runs ?? Infinity) - done) * ms) / done, Math.max(0, limitMs - ms));
  return [
    `${done}${runs === undefined ? '' : ` of ${most}${runs}`} runs`,
    ...(workers === undefined ? [] : [formatCount(workers, 'worker')]),
    `${((done / ms) * 1000).toFixed(1)}/s`,
    ...(Number.isFinite(leftMs) ? [`${most}${timeText(leftMs / 1000)} left`] : []),
  ].join(', ');
}

export function timeText(seconds: number): string {
  if (seconds < 120) return `${seconds.toFixed(0)} s`;
  return seconds < 7200 ? `${(seconds / 60).toFixed(0)} min` : `${(seconds / 3600).toFixed(1)} h`;
}
