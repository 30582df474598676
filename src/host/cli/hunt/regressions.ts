/**
 * Tests past failures before a hunt generates new cases.
 *
 * Unlike a replay, a failure that another version recorded can pass: the verdict of a hunt rests on new cases, and otherwise
 * each upgrade would make every fixed bug inconclusive.
 */
import { replayed, type TestedRegression, testRegression } from '../../../experiment/hunt/regression.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { runProcedure } from '../../../experiment/verdict/variants.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { ABANDONED, interruptible, readyToInterrupt } from '../../executors/interrupts.js';
import { isAbout, openRegressions } from '../../files/regressions.js';

/** @param folder if given, all its files run. Otherwise only those run that use the scenario's models. */
export async function testCorpus(
  file: string,
  loaded: LoadedScenario,
  folder: string | undefined,
  runner: Runner,
): Promise<readonly TestedRegression[]> {
  const tested: TestedRegression[] = [];
  for (const source of openRegressions(file, loaded, folder)) {
    const past = await source.load();
    if (folder === undefined && !isAbout(loaded, past)) continue;
    const decision = await runProcedure(replayed(past), { ...past, name: source.file }, runner);
    await readyToInterrupt();
    if (decision === undefined || runner.stopped) break;
    try {
      tested.push(interruptible(() => testRegression(source, past, decision, runner)));
    } catch (error) {
      if (error !== ABANDONED) throw error;
    }
  }
  return tested;
}
