/** Saves the state of a hunt every second, so that `--resume` can continue from there, even after kill -9. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Checkpoints, HuntInputs } from '../../../experiment/hunt/run.js';
import type { Checkpoint } from '../../../experiment/hunt/tracker.js';
import { BYTES_MAX, readText } from '../../files/read.js';
import { version } from '../../files/version.js';
import { writeFile } from '../../files/write/file.js';
import { buildDigest } from '../../fleet/build.js';
import { UsageError } from '../exit.js';
import { hashOf } from '../results.js';
import { explainUnusable, type Origin, type Saved } from './unusable-checkpoints.js';

const EVERY_MS = 1000;
const NAME = /^\.checkpoint-[0-9a-f]+\.json$/;

/** Each build, scenario and command has a checkpoint of its own, so a hunt never replaces that of another. */
export function openCheckpoints(
  home: string,
  resume: boolean,
  { sources, command }: HuntInputs,
): Checkpoints {
  let known: Origin | undefined;
  // The origin is computed lazily, because a hunt shorter than a second saves nothing and needs no digest of the build.
  const origin = () =>
    (known ??= { version: version(), build: buildDigest(), scenario: hashOf(sources), command });
  const path = () => join(home, `.checkpoint-${hashOf([origin()])}.json`);
  let due = performance.now() + EVERY_MS;
  return {
    ...(resume ? resumed(home, path(), origin()) : { kept: undefined, notes: [], unresolved: [] }),
    save(hunt, isLast) {
      if (performance.now() < due && !(isLast && known !== undefined)) return;
      const saved: Saved = { origin: origin(), ...hunt.checkpoint() };
      writeFile(path(), JSON.stringify(saved), { own: /^\{"origin"/ });
      due = performance.now() + EVERY_MS;
    },
  };
}

function resumed(home: string, own: string, origin: Origin): Omit<Checkpoints, 'save'> {
  const kept: Checkpoint | undefined = existsSync(own) ? read(own) : undefined;
  if (kept === undefined && existsSync(own))
    throw new UsageError(`${own}: the checkpoint is damaged; delete it to restart the hunt`);
  const others = (existsSync(home) ? readdirSync(home) : [])
    .filter((name) => NAME.test(name))
    .map((name) => join(home, name))
    .filter((path) => path !== own)
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
    .map((path) => ({ path: relative('', path), saved: read(path) }));
  return { kept, ...explainUnusable(others, origin, home, kept !== undefined) };
}

/** Returns `undefined` if the file is damaged. */
function read(path: string): Saved | undefined {
  const text = readText(path, BYTES_MAX.result);
  try {
    const saved: Saved = JSON.parse(text);
    return Number.isInteger(saved.done) && saved.failed.every(Array.isArray) ? saved : undefined;
  } catch {
    return undefined;
  }
}
