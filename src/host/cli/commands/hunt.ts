/**
 * `foretell hunt`: runs randomly generated test cases until one fails, and then shrinks the failing case.
 *
 * Saved regression cases run first.
 */

import { suiteOfHunt } from '../../../../reports/pages/ci/hunt-suite.js';
import { huntSummary } from '../../../../reports/pages/hunt-page.js';
import type { HuntResult } from '../../../analysis/results/hunt.js';
import { adviseHunt } from '../../../experiment/hunt/remedies.js';
import { type HuntRequest, runHunt } from '../../../experiment/hunt/run.js';
import { hasChecks } from '../../../experiment/hunt/tracker.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { assumptionsOf } from '../../../scenario/assumptions.js';
import { tryFolder } from '../../files/read-write.js';
import { openForHunt } from '../../files/scenario-file.js';
import { type CiOptions, sourceOf } from '../ci.js';
import { eachFile } from '../each-file.js';
import { UsageError } from '../exit.js';
import { openCheckpoints } from '../hunt/checkpoint.js';
import { type FailureOptions, reportFailures } from '../hunt/failures.js';
import { replayCorpus } from '../hunt/regressions.js';
import { hashOf, homeOf, keepAndPrint, originOf, slug, withReport } from '../results.js';
import { markVerdictFinal, type RunnerOptions } from '../runner.js';
import { settingsOf } from '../settings.js';

export interface HuntOptions
  extends Omit<HuntRequest, 'settings' | 'seeds'>,
    FailureOptions,
    Omit<RunnerOptions, 'for'> {
  readonly runs?: number;
  readonly corpus?: string;
  readonly advice?: boolean;
  readonly set?: readonly string[];
}

export interface HuntCommandOptions extends HuntOptions, CiOptions {}

/** Returns the exit code. */
export const hunt = (files: readonly string[], options: HuntCommandOptions): Promise<number> =>
  // The time limit of a hunt applies to the search in each file, and not to shrinking.
  eachFile(files, { ...options, for: undefined }, async (file, runner, first) => {
    const result = await huntFile(file, options, runner, first);
    return { verdict: result.verdict, suite: suiteOfHunt(result, sourceOf(file)) };
  });

async function huntFile(
  file: string,
  options: HuntOptions,
  runner: Runner,
  first: boolean,
): Promise<HuntResult> {
  const source = openForHunt(file);
  const settings = settingsOf(options.set);
  const loaded = await source.load(settings);
  if (!hasChecks(loaded.scenario, loaded.models))
    throw new UsageError(
      `${file}: a hunt needs a correctness expectation; add one under expect, such as linearizable(app)`,
    );
  const home = homeOf(options.out, file);
  tryFolder(home);
  const regressions = await replayCorpus(file, loaded, options.corpus, runner);
  const request = { ...options, settings, ...(options.runs !== undefined && { seeds: options.runs }) };
  const deadline = performance.now() + (options.for ?? Infinity);
  const hunted = await runHunt(source, loaded, request, regressions, runner, (all) =>
    openCheckpoints(home, options.resume === true, all),
  );
  const remaining = { ...request, for: deadline - performance.now() };
  const { search, parts } = hunted;
  const { shard, seed = loaded.scenario.seed } = options;
  const part = shard === undefined ? '' : `-shard-${shard.index}-of-${shard.of}`;
  const wanted = `hunt-seed-${slug(seed)}-seeds-${search.done}-${search.digest.slice(0, 8)}${part}`;
  const { name, minimals, notRepeated, contents } = await reportFailures(
    hunted,
    { home, name: wanted },
    options,
    runner,
  );
  const plain = hunted.result(minimals, hashOf([source.sources(), ...parts]));
  const failures = plain.failures.map((each) => {
    const how = notRepeated.get(each.signature);
    return how === undefined ? each : { ...each, notRepeated: how };
  });
  const found = { ...plain, failures };
  markVerdictFinal();
  const needsAdvice =
    options.advice && found.failures.length > 0 && notRepeated.size === 0 && shard === undefined;
  const result = { ...found, ...(needsAdvice && (await adviseHunt(source, remaining, found, runner))) };
  const assumptions = assumptionsOf(
    loaded,
    'Each run draws its own faults, and may vary the load and the parameters',
  );
  return keepAndPrint(
    result,
    { home, name },
    () =>
      withReport(contents, options, ({ renderHunt }) =>
        renderHunt(result, { assumptions, origin: originOf([source], options.set) }),
      ),
    (written, terminal) => `${first ? '' : '\n'}${huntSummary(written, terminal)}`,
    options,
  );
}
