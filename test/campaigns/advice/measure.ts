/** Measures the advice for one case as a user would: runs it, and pastes the first remedy into another run. */
import type { Factor } from '../../../src/analysis/results/advice.js';
import type { Result } from '../../../src/analysis/results/result.js';
import { createInProcess } from '../../../src/host/executors/in-process.js';
import { type Decoyed, isAbout, type Suspect } from '../../generator/decoys.js';
import { advised } from '../../support/advice.js';
import { runnerOf } from '../../support/runner.js';
import type { Case } from './cases.js';

export type Measured = Awaited<ReturnType<typeof measure>>;

export async function measure(each: Case) {
  const { name, settings, yaml, decoyed } = each;
  const start = process.cpuUsage();
  const { result, runs } = await searched(each);
  const { user, system } = process.cpuUsage(start);
  const { advice = [], diagnosis } = result;
  const causes = diagnosis?.causes ?? [];
  const faults = result.cause?.faults ?? [];
  const pasted = advice[0] && (await pastedInto(each, advice[0].set));
  const control = decoyed && (await advised(JSON.stringify(decoyed.control), {}, { advice: false }));
  return {
    name,
    settings,
    verdict: result.verdict,
    failed: unmetOf(result),
    causes,
    faults,
    advice,
    closest: diagnosis?.closest,
    tried: diagnosis?.tried,
    runs,
    runsReported: diagnosis?.runs,
    runsToFirst: diagnosis?.runsToFirst,
    cpuSeconds: (user + system) / 1e6,
    pasted: pasted?.verdict,
    pastedUnmet: pasted && unmetOf(pasted),
    named: decoyed && namedBy(causes, faults, decoyed),
    planted: decoyed?.causes,
    decoys: decoyed?.decoys,
    control: control?.result.verdict,
    yaml,
  };
}

/** The first cause must be all that was planted and nothing else. A decoy must not appear in any cause. */
export function namedBy(causes: readonly (readonly Factor[])[], faults: readonly string[], decoyed: Decoyed) {
  const isAmong = (suspects: readonly Suspect[]) => (factor: Factor) =>
    suspects.some((each) => isAbout(factor, each));
  if (causes.flat().some(isAmong(decoyed.decoys)) || (faults.length > 0 && !decoyed.needsFault))
    return 'decoy';
  const [first] = causes;
  if (first === undefined) return 'nothing';
  const isWhole = decoyed.causes.every((each) => first.some(isAmong([each])));
  return isWhole && first.every(isAmong(decoyed.causes)) ? 'planted' : 'other';
}

/** `runs` counts every job that reaches the executor after the verdict, whatever the search reports. */
async function searched({ open, settings }: Case) {
  const executor = createInProcess({});
  let runs = 0;
  let isSearching = false;
  const runner = runnerOf({
    ...executor,
    run(...job) {
      runs += Number(isSearching);
      return executor.run(...job);
    },
  });
  const onStudy = (_: unknown, study: string) => {
    isSearching = study === 'remedies';
  };
  const { result } = await advised(open(), settings, { onStudy }, runner);
  return { result, runs };
}

async function pastedInto({ open, settings }: Case, set: Case['settings']): Promise<Result> {
  return (await advised(open(), { ...settings, ...set }, { advice: false, seed: 'pasted' })).result;
}

const unmetOf = ({ reasons }: Result): string[] =>
  reasons.map((reason) =>
    reason.kind === 'expectation' ? `${reason.expectation.verdict}: ${reason.expectation.text}` : reason.kind,
  );
