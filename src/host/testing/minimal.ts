/** Completes the result of a test's hunt: shrinks its failure, and writes the failing cases to a folder in `out`. */

import { hash } from 'node:crypto';
import { basename, join, relative } from 'node:path';
import type { HuntResult, Minimal } from '../../analysis/results/hunt.js';
import type { NotRepeated } from '../../analysis/results/uncontrolled.js';
import { createExperiment } from '../../experiment/experiment.js';
import { confirmedMinimum, counterexampleOf } from '../../experiment/hunt/counterexample.js';
import { minimalText } from '../../experiment/hunt/minimal.js';
import type { TestedRegression } from '../../experiment/hunt/regression.js';
import type { Hunted } from '../../experiment/hunt/run.js';
import type { Found } from '../../experiment/hunt/tracker.js';
import { runOne } from '../../experiment/run-one.js';
import { modelPathFrom } from '../files/model-files.js';
import { withRecurrences } from '../files/regressions.js';
import { version } from '../files/version.js';
import { type Folder, takeFreeFolder } from '../files/write/folder.js';

const MINIMAL = 'minimal.yaml';

export function writtenResult(
  hunted: Hunted,
  past: readonly TestedRegression[],
  { out = 'out', shrinkTries }: { readonly out?: string; readonly shrinkTries?: number },
): HuntResult {
  const [found] = hunted.search.found;
  const results = past.map(({ result }) => result);
  const resultOf = (regressions = results, minimals = new Map<string, Minimal | NotRepeated>()) =>
    hunted.result({ regressions, minimals, source: '' });
  if (found === undefined && past.every(({ printRecurrence }) => !printRecurrence)) return resultOf();
  const parts = [version(), hunted.parts, found?.outcome.digest, results, shrinkTries];
  const name = `property-${hash('sha256', JSON.stringify(parts)).slice(0, 12)}`;
  using folder = takeFreeFolder(join(out, basename(hunted.file).replace(/\.ya?ml$/, ''), name), MINIMAL);
  const { regressions, replays } = withRecurrences(past, folder.path);
  folder.add(replays);
  const minimals = found && new Map([[found.signature, writeMinimal(hunted, found, folder, shrinkTries)]]);
  return resultOf([...regressions], minimals);
}

function writeMinimal(
  hunted: Hunted,
  found: Found,
  folder: Folder,
  triesMax: number | undefined,
): Minimal | NotRepeated {
  const { file, models, rerun: foundBy } = hunted;
  const { signature } = found;
  const goOn = triesMax === undefined ? undefined : (tried: number) => tried < triesMax;
  const minimised = confirmedMinimum(hunted, found, goOn);
  if (typeof minimised === 'string') return minimised;
  const { scenario, minimal } = minimised;
  const path = relative('', join(folder.path, MINIMAL));
  const about = { seeds: [scenario.seed], version: version(), file: path, report: false };
  const experiment = createExperiment(scenario, models, about);
  experiment.add(runOne(scenario, models, scenario.seed));
  const { report } = experiment.conclude(minimal.finished);
  const described = counterexampleOf(hunted, signature, minimised, report, { scenario: path });
  if (typeof described === 'string') return described;
  const modelPath = (model: string) => modelPathFrom(folder.path, file, model);
  const text = minimalText(minimised, models, { foundBy, version: version(), signature, modelPath });
  folder.add(new Map([[MINIMAL, text]]));
  return described;
}
