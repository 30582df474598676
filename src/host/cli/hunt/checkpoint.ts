/** Saves the state of a hunt every second, so that `--resume` can continue from there, even after kill -9. */
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { Checkpoints } from '../../../experiment/hunt/run.js';
import type { Checkpoint } from '../../../experiment/hunt/tracker.js';
import { writeFile } from '../../files/write/file.js';
import { buildDigest } from '../../fleet/build.js';
import { UsageError } from '../exit.js';
import { hashOf } from '../results.js';

const EVERY_MS = 1000;

/** @param parts the inputs that determine the hunt's results; their hash is part of the checkpoint's file name */
export function openCheckpoints(home: string, resume: boolean, parts: readonly unknown[]): Checkpoints {
  let known: string | undefined;
  // The path is computed lazily, because a hunt shorter than a second saves nothing and needs no digest of the build.
  const path = () => (known ??= join(home, `.checkpoint-${hashOf([buildDigest(), ...parts])}.json`));
  let due = performance.now() + EVERY_MS;
  return {
    kept: resume && existsSync(path()) ? read(path()) : undefined,
    save(hunt, isLast) {
      if (performance.now() < due && !(isLast && known !== undefined)) return;
      // Renaming is atomic, so the last checkpoint survives if the process is killed here.
      const draft = `${path()}.${process.pid}`;
      writeFile(draft, JSON.stringify(hunt.checkpoint()));
      renameSync(draft, path());
      due = performance.now() + EVERY_MS;
    },
  };
}

function read(path: string): Checkpoint {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    throw new UsageError(`${path}: the checkpoint is damaged; delete it to restart the hunt`);
  }
}
