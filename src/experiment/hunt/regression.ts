/**
 * Tests a past failure, which is an ordinary scenario file.
 *
 * Any edit of a model shifts its timers and random numbers, so the recorded run may miss a bug that is still there. If a
 * file that a hunt wrote passes, the cases near it are therefore tried too.
 */

import type { HuntResult } from '../../analysis/results/hunt.js';
import { combineDigests } from '../../kernel/digest.js';
import type { LoadedScenario, ScenarioFile } from '../../scenario/source.js';
import type { RunOptions } from '../run/job.js';
import { chooseTimes } from '../verdict/times/horizon.js';
import { type Procedure, trialOf } from '../verdict/trials.js';
import { samplingOf } from '../verdict/until-ci.js';
import { type Decision, decide } from '../verdict/verdict.js';
import { runCase } from './case.js';
import { nearbyCasesOf } from './default-seeds.js';
import { aimedAtAnyMessage, nearbyCase } from './generate/nearby.js';
import { digestLine, recordingOf } from './minimal.js';
import { printElsewhere } from './print-elsewhere.js';

type Past = Pick<LoadedScenario, 'scenario' | 'models'>;

export interface TestedRegression {
  readonly result: HuntResult['regressions'][number];
  /** Prints the nearby case that fails, if there is one. `modelPath` is as for `printElsewhere`. */
  readonly printRecurrence?: (modelPath: (path: string) => string) => string;
}

/** The verdict of the file as it is. */
export function* replayed({ scenario, models }: Past): Procedure<Decision> {
  const { seeds, hasFixedRuns } = samplingOf({}, scenario);
  const timed = yield* chooseTimes(scenario, models, { needsFullSize: true });
  const first = yield* trialOf(timed, models, seeds, hasFixedRuns ? undefined : {});
  return yield* decide({ scenario, models, hasFixedRuns }, first);
}

/** @param decision the result of {@link replayed} */
export function testRegression(
  source: ScenarioFile,
  { scenario, models }: Past,
  { verdict, reasons }: Decision,
  { version, options }: { readonly version: string; readonly options: RunOptions },
): TestedRegression {
  const { file } = source;
  const { digest, otherVersion: recordedBy } = recordingOf(source, version);
  const result = { file, verdict, reasons, ...(recordedBy && { recordedBy }) };
  // After an edit, the message that a recorded fault aims at may have another name, or not be sent at all.
  if (digest === undefined || reasons.some(({ kind }) => kind !== 'idle fault')) return { result };
  const count = nearbyCasesOf(scenario, models);
  const bases = reasons.length === 0 ? [scenario] : [scenario, aimedAtAnyMessage(scenario)];
  for (let nearby = 1; nearby <= count; nearby++) {
    const drawn = nearbyCase(bases[nearby % bases.length]!, models, String(nearby));
    const outcome = runCase(drawn, models, options);
    const [failure] = outcome.failures;
    if (failure === undefined) continue;
    const { signature, explanation } = failure;
    const head = `# A failing case near ${JSON.stringify(file)}.\n# ${digestLine(combineDigests([outcome.digest]), version)}\n`;
    return {
      result: { ...result, verdict: 'fail', reasons: [], nearby, recurrence: { signature, explanation } },
      printRecurrence: (modelPath) => head + printElsewhere(drawn, models, modelPath),
    };
  }
  return { result: { ...result, verdict: 'pass', reasons: [], nearby: count } };
}
