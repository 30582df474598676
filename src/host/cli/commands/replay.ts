/**
 * `foretell replay`: reruns a scenario file or a failure that a hunt found, and writes the report.
 *
 * If the file records the digest of the original run, the command reports whether the new run matches it. If another
 * version recorded it, a run without a failure is inconclusive.
 */

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Result } from '../../../analysis/results/result.js';
import { type Recording, recordingOf } from '../../../experiment/hunt/minimal.js';
import { openScenario } from '../../files/scenario-file.js';
import { printError } from '../../files/terminal.js';
import { version } from '../../files/version.js';
import { EXIT, exitOf, UsageError } from '../exit.js';
import { withRunner } from '../runner.js';
import { checkTraceOptions, printTrace, type TraceOptions } from '../trace.js';
import { type RunOptions, runFile } from './run.js';

const MINIMAL = 'minimal.yaml';

/** Returns the exit code. */
export async function replay(path: string, options: RunOptions & TraceOptions): Promise<number> {
  checkTraceOptions(options);
  const file = fileOf(path);
  const recorded = recordingOf(openScenario(file), version());
  const { otherVersion } = recorded;
  if (otherVersion !== undefined)
    printError(
      `${file}: written by Foretell ${otherVersion}, and this is ${version()}, so the run may differ from the recorded one\n`,
    );
  if (options.trace) {
    await withRunner(options, (runner) => printTrace(file, options, runner));
    return EXIT.pass;
  }
  const data = await withRunner(options, (runner) =>
    runFile(file, { ...options, runs: 1, isReplay: true, recordedBy: otherVersion }, runner),
  );
  if (data === undefined) return EXIT.interrupted;
  if (recorded.digest !== undefined && options.seed === undefined)
    printError(`${comparison(recorded, data.result)}\n`);
  return exitOf([data.result.verdict]);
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

function comparison({ digest: before, otherVersion }: Recording, result: Result): string {
  const { verdict, digest, uncontrolled, notRepeated } = result;
  // With a real server, the same digest does not imply the same data.
  if (notRepeated !== undefined || (uncontrolled !== undefined && (before !== digest || verdict !== 'fail')))
    return 'the recorded run was not reproduced; see the warning';
  if (before === digest) return `reproduced the recorded run: digest ${digest}`;
  const differs = `this run differs from the recorded one: digest ${digest} instead of ${before}`;
  if (otherVersion === undefined)
    return `${differs}; the model or the file has changed, or a model is not deterministic`;
  return verdict === 'fail'
    ? `${differs}; it fails too, but its details may differ from the comment in the file`
    : `${differs}; to test a fix, repeat the hunt that the file names, or replay the file with Foretell ${otherVersion}`;
}
