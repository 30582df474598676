/** `foretell determinism`: checks that a scenario and seed always give the same run, or finds the first difference. */

import { determinismText } from '../../../../reports/pages/determinism-page.js';
import type { ComparedVariation } from '../../../analysis/results/determinism.js';
import { compareRuns } from '../../../experiment/run/determinism.js';
import { loadScenario } from '../../files/scenario-file.js';
import { EXIT } from '../exit.js';
import { print } from '../output.js';
import { settingsOf } from '../settings.js';

export interface DeterminismOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly against?: ComparedVariation;
  readonly json?: boolean;
}

/** Returns the exit code. */
export async function determinism(file: string, options: DeterminismOptions): Promise<number> {
  const { set, against, json } = options;
  const { scenario, models } = await loadScenario(file, settingsOf(set));
  const seed = options.seed ?? scenario.seed;
  const result = compareRuns(scenario, models, seed, against && { against: [against] });
  print(result, determinismText, json);
  return result.same ? EXIT.pass : EXIT.fail;
}
