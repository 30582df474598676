/**
 * `foretell replay`: reruns a scenario file or a failure that a hunt found, and writes the report.
 *
 * If the file records the digest of the original run, the command reports whether the new run matches it.
 */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { DIGEST_LINE } from '../../../experiment/hunt/minimal.js';
import { EXIT, exitOf, UsageError } from '../exit.js';
import { withRunner } from '../runner.js';
import { checkTraceOptions, printTrace, type TraceOptions } from '../trace.js';
import { type RunOptions, runFile } from './run.js';

const MINIMAL = 'minimal.yaml';
const NOT_REPRODUCED = 'the recorded run was not reproduced; see the warning';

/** Returns the exit code. */
export async function replay(path: string, options: RunOptions & TraceOptions): Promise<number> {
  checkTraceOptions(options);
  const file = fileOf(path);
  if (options.trace) {
    await withRunner(options, (runner) => printTrace(file, options, runner));
    return EXIT.pass;
  }
  const data = await withRunner(options, (runner) =>
    runFile(file, { ...options, runs: 1, isReplay: true }, runner),
  );
  if (data === undefined) return EXIT.interrupted;
  const { verdict, digest, uncontrolled, notRepeated } = data.result;
  const [, before] = options.seed === undefined ? (DIGEST_LINE.exec(readFileSync(file, 'utf8')) ?? []) : [];
  // With a real server, the same digest does not imply the same data.
  const isDoubtful =
    notRepeated !== undefined || (uncontrolled !== undefined && (before !== digest || verdict !== 'fail'));
  if (before !== undefined)
    process.stderr.write(`${isDoubtful ? NOT_REPRODUCED : comparison(before, digest)}\n`);
  return exitOf([verdict]);
}

function fileOf(path: string): string {
  if (!existsSync(path) || !statSync(path).isDirectory()) return path;
  const file = join(path, MINIMAL);
  if (existsSync(file)) return file;
  const latest = join(path, 'latest', MINIMAL);
  if (existsSync(latest)) return latest;
  throw new UsageError(
    `${path}: there is no ${MINIMAL} in this folder; either the hunt found no failure, or this is not the result folder of a hunt`,
  );
}

const comparison = (then: string, now: string): string =>
  then === now
    ? `reproduced the recorded run: digest ${now}`
    : `this run differs from the recorded one: digest ${now} instead of ${then}; the model, the file or foretell has changed, or a model is not deterministic`;
