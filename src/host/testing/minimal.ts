/**
 * Writes the minimal case of a failed property as a scenario file.
 *
 * Files are written to a folder in `out`.
 */

import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { CaseSize } from '../../analysis/results/hunt.js';
import { type CaseOutcome, type Failure, runCase } from '../../experiment/hunt/case.js';
import { designChanges } from '../../experiment/hunt/changed-settings.js';
import { minimalText, sizeOf } from '../../experiment/hunt/minimal.js';
import { combineDigests } from '../../kernel/digest.js';
import { quoted } from '../../kernel/text.js';
import type { Scenario } from '../../scenario/scenario.js';
import { modelPathFrom } from '../files/model-files.js';
import { version } from '../files/version.js';
import { takeFreeFolder } from '../files/write/folder.js';
import type { Loaded } from './load.js';

const MINIMAL = 'minimal.yaml';

/** A failing case, and its minimal form. */
export interface Shrunk {
  readonly failure: Failure;
  readonly drawn: { readonly scenario: Scenario; readonly outcome: CaseOutcome };
  /** The design with which the minimal case is compared; see `statedDesign`. */
  readonly stated: Scenario;
  readonly smallest: Scenario;
  /** Number of cases tried while shrinking. */
  readonly tried: number;
  readonly finished: boolean;
}

export interface Written {
  /** The command that reproduces the failure, if the scenario file can refer to the models by path. */
  readonly replay: string | undefined;
  readonly path: string;
  readonly before: CaseSize;
  readonly after: CaseSize;
}

/** @param foundBy code that reproduces the failure in the test */
export function writeMinimal(loaded: Loaded, shrunk: Shrunk, out: string, foundBy: string): Written {
  const { models, file } = loaded;
  const { failure, drawn, stated, smallest, tried, finished } = shrunk;
  const { signature } = failure;
  const after = runCase(smallest, models);
  const digest = combineDigests([after.digest]);
  const again = after.failures.find((each) => each.signature === signature);
  const sizes = { before: sizeOf(drawn.scenario, drawn.outcome), after: sizeOf(smallest, after) };
  const name = basename(file).replace(/\.ya?ml$/, '');
  const minimal = {
    ...sizes,
    seed: drawn.scenario.seed,
    digest,
    explanation: again?.explanation ?? '',
    context: again?.context ?? '',
    tried,
    finished,
    faults: smallest.faults.map(({ text }) => text),
    ...designChanges(stated, smallest, models),
  };
  const modelPath = (model: string) => modelPathFrom(join(out, name, 'property'), file, model);
  const about = { foundBy, version: version(), signature, modelPath };
  const text = minimalText({ scenario: smallest, minimal }, models, about);
  // The comment says how the case was found, which a replay from its path changes.
  const ofCase = hash('sha256', text.replace(/^#.*\n/gm, '')).slice(0, 12);
  using folder = takeFreeFolder(join(out, name, `property-${ofCase}`), MINIMAL);
  folder.add(new Map([[MINIMAL, text]]));
  const path = relative('', join(folder.path, MINIMAL));
  const own = smallest.nodes.filter(({ model }) => model.startsWith('.'));
  const found = own.every(({ model }) => existsSync(resolve(dirname(file), model)));
  return { ...sizes, path, replay: found ? `foretell replay ${quoted(path)}` : undefined };
}
