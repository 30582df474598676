/**
 * Saves each outcome from remote workers in a file, so that a restarted command sends only the missing runs.
 *
 * A file's name is a hash of all inputs of the run, so editing a scenario or model invalidates the saved outcomes.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import type { Point } from '../../experiment/run/job.js';
import type { Executor, Outcome } from '../../experiment/run/runs.js';
import { withoutKeywords } from '../../language/outside.js';
import { writeFile } from '../files/write/file.js';
import { packModules } from '../fleet/modules.js';
import { packOutcomes, unpackOutcomes } from '../fleet/packet.js';

const WHOLE = { depth: null, maxArrayLength: null, maxStringLength: null };
const hashOf = (data: unknown): string =>
  createHash('sha256').update(inspect(data, WHOLE)).digest('hex').slice(0, 32);

/** Returns the folder in which run outcomes are saved. Its name is a hash of the command's arguments. */
export const journalFolder = (out: string, args: readonly string[]): string =>
  join(out, `.journal-${hashOf(args)}`);

/** @param context the build digest and the run options, which are included in the hash of every run */
export function withJournal(fleet: Executor, folder: string, context: unknown): Executor {
  const hashes = new WeakMap<Point, Promise<string>>();
  const hashPoint = async ({ scenario, followed, modelFiles }: Point) =>
    hashOf([context, withoutKeywords({ scenario, followed }), await packModules(modelFiles)]);
  const run: Executor['run'] = async (job, isOver) => {
    const { point, seed } = job;
    if (point.cases !== undefined) return fleet.run(job, isOver); // hunts resume from their own checkpoints instead
    if (!hashes.has(point)) hashes.set(point, hashPoint(point));
    const path = join(folder, hashOf([await hashes.get(point), seed]));
    const kept = read(path, seed);
    if (kept !== undefined) return kept;
    const outcome = await fleet.run(job, isOver);
    if (outcome.kind !== 'lost')
      writeFile(path, packOutcomes({ outcomes: [outcome], took: 0 }), { force: true });
    return outcome;
  };
  return Object.assign(Object.create(fleet), { run });
}

/** Reads a saved outcome. Returns `undefined` if the file is missing or incomplete. */
function read(path: string, seed: string): Outcome | undefined {
  try {
    return unpackOutcomes(readFileSync(path, 'utf8'), [seed]).outcomes[0];
  } catch {
    return undefined;
  }
}
