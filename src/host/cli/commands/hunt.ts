/**
 * `foretell hunt`: runs randomly generated test cases until one fails, and then shrinks the failing case.
 *
 * Saved regression cases run first.
 */

import { join, relative } from 'node:path';
import { suiteOfHunt } from '../../../../reports/pages/ci/hunt-suite.js';
import { foundSummary, huntSummary } from '../../../../reports/pages/hunt-page.js';
import type { HuntResult } from '../../../analysis/results/hunt.js';
import { isOfSearch } from '../../../analysis/results/search-seed.js';
import { adviseHunt } from '../../../experiment/hunt/remedies.js';
import { caseCommand, type HuntRequest, runHunt } from '../../../experiment/hunt/run.js';
import { hasChecks } from '../../../experiment/hunt/tracker.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { assumptionsOf } from '../../../scenario/assumptions.js';
import { withRecurrences } from '../../files/regressions.js';
import { openForHunt } from '../../files/scenario-file.js';
import { type CiOptions, sourceOf, timedSince } from '../ci.js';
import { eachFile } from '../each-file.js';
import { UsageError } from '../exit.js';
import { openCheckpoints } from '../hunt/checkpoint.js';
import { type FailureOptions, reportFailures } from '../hunt/failures.js';
import { testCorpus } from '../hunt/regressions.js';
import { createOutput, type Version } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { hashOf, homeOf, originOf, slug, withReport } from '../results.js';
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

export interface HuntCommandOptions extends HuntOptions, CiOptions {
  /** Receives the result of each file, after it has been printed. */
  readonly onResult?: (result: HuntResult) => void;
}

const VARIED = 'Each run draws its own faults, and may vary the load and the parameters';

/** Returns the exit code. */
export const hunt = (files: readonly string[], options: HuntCommandOptions): Promise<number> =>
  // The time limit of a hunt applies to the search in each file, and not to shrinking.
  eachFile(files, { ...options, for: undefined }, async (file, runner, first) => {
    const began = performance.now();
    const result = await huntFile(file, options, runner, first);
    options.onResult?.(result);
    return { verdict: result.verdict, suite: timedSince(began, suiteOfHunt(result, sourceOf(file))) };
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
  using folders = openResultFolders(home, [source], options);
  const past = await testCorpus(file, loaded, options.corpus, runner);
  const regressions = past.map(({ result }) => result);
  const hasRecurred = regressions.some(({ verdict }) => verdict === 'fail');
  const request = { ...options, settings, ...(options.runs !== undefined && { seeds: options.runs }) };
  const deadline = performance.now() + (options.for ?? Infinity);
  const hunted = await runHunt(source, loaded, request, hasRecurred, runner, (all) =>
    openCheckpoints(home, options.resume === true, all),
  );
  const remaining = { ...request, for: deadline - performance.now() };
  const { search, parts } = hunted;
  const { shard, seed = loaded.scenario.seed } = options;
  const part = shard === undefined ? '' : `-shard-${shard.index}-of-${shard.of}`;
  const label = `hunt-seed-${slug(seed)}-seeds-${search.done}${part}`;
  const placeOf = (unfinished?: readonly string[]) =>
    folders.of(unfinished ? `${label}-partial` : label, search.digest, regressions, unfinished);
  const sourceDigest = hashOf([source.sources(), ...parts]);
  const output = createOutput(options, first);
  if (options.shrink && search.found.length > 0)
    output.show({
      result: hunted.result({ regressions, minimals: new Map(), source: sourceDigest }),
      // The folder that is wanted may hold the shrunk result of an earlier command.
      place: placeOf(['found']),
      text: foundSummary(caseCommand(file, search.found[0]!.outcome.seed, request, runner.options)),
    });
  const { place, minimals, replays, contents } = await reportFailures(hunted, placeOf, options, runner);
  const recurred = withRecurrences(past, place.path);
  const found = hunted.result({ regressions: recurred.regressions, minimals, source: sourceDigest });
  const { failures } = found;
  markVerdictFinal();
  const versionOf = (result: HuntResult): Version<HuntResult> => ({
    result,
    place,
    text: huntSummary,
    replays: new Map([...recurred.replays, ...replays]),
    contents: async () =>
      withReport(await contents(), options, ({ renderHunt }) =>
        // The links of the report are relative to its own path.
        renderHunt(
          { ...result, files: { report: relative('', join(place.path, 'report.html')) } },
          {
            assumptions: assumptionsOf(loaded, VARIED),
            origin: originOf([source], options.set),
          },
        ),
      ),
  });
  if (
    !options.advice ||
    failures.length === 0 ||
    // Remedies are tested on the cases of seeds.
    failures.some((each) => each.notRepeated || isOfSearch(each.seeds[0]!)) ||
    shard !== undefined
  )
    return output.finish(versionOf(found));
  await output.write(versionOf(found));
  const advised = await adviseHunt(source, remaining, found, runner, {
    onAdvice: (soFar) => output.show(versionOf({ ...found, ...soFar })),
  });
  return output.finish(versionOf({ ...found, ...advised }));
}
