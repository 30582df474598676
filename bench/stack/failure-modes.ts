/** Compares six rows of the table of `foretell report` with processes that are really killed, stopped and slowed. */
import { join } from 'node:path';
import type { DesignResult, FailureMode } from '../../src/analysis/results/design.js';
import { FAILURE, FAILURE_MODES } from './experiments.js';
import { conditionsOf, repeatAll, storeIn } from './measure.js';
import { estimateFrom, run, storePredictions } from './predict.js';
import type { Answer, Results } from './results.js';
import { argumentsOf } from './scenario.js';
import { outageOf } from './statistics.js';
import { System } from './system.js';

const answerOfRow = ({ verdict, errors, recovery_s }: FailureMode): Answer => ({
  slo: verdict,
  errors: estimateFrom(errors),
  recoveryS: recovery_s === undefined ? { value: 0 } : estimateFrom(recovery_s),
});

export function predictFailureModes(results: Results, imported: string, because: string | undefined): void {
  storePredictions(results, because, () => {
    const args = argumentsOf(imported, { ratePerS: FAILURE.ratePerS });
    const { failureModes }: DesignResult = JSON.parse(
      run(['report', ...args, '--no-advice', '--json', '--out', join(results.folder, 'out')]),
    );
    return FAILURE_MODES.map(({ name }) => [
      name,
      answerOfRow(failureModes.find(({ text }) => text === name)!),
    ]);
  });
}

export async function measureFailureModes(results: Results, isBrief: boolean): Promise<void> {
  const system = await System.create();
  for (const { name, fault, aftermath } of FAILURE_MODES)
    await storeIn(results, name, async () => {
      const design = {
        ratePerS: FAILURE.ratePerS,
        duration: fault.at + fault.for + aftermath,
        faults: [fault],
      };
      const all = await repeatAll(system, design, isBrief ? 1 : FAILURE.repetitions);
      return {
        ...conditionsOf(all),
        ...outageOf(all, fault),
        requests: all.flatMap(({ samples }) => samples).length,
        repetitions: all.map((each) => outageOf([each], fault)),
      };
    });
  await system.stop();
}
