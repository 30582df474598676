/** `foretell limit`: finds the maximum sustainable load, the bottleneck, and whether the design can collapse. */

import { join } from 'node:path';
import { sizingCsv } from '../../../../reports/pages/csv.js';
import { limitSummary } from '../../../../reports/pages/search-pages.js';
import { withInputNotes } from '../../../experiment/explain/uncertainty/notes.js';
import { printElsewhere } from '../../../experiment/hunt/print-elsewhere.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { type LimitRequest, runLimit } from '../../../experiment/search/limit/run.js';
import type { StabilityRequest } from '../../../experiment/search/limit/stability.js';
import { availabilityOf } from '../../../experiment/search/size/slo.js';
import { loopOf } from '../../../experiment/sustaining-loop.js';
import { assumptionsOf } from '../../../scenario/assumptions.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { modelPathFrom } from '../../files/model-files.js';
import { tryFolder } from '../../files/read-write.js';
import { openScenario } from '../../files/scenario-file.js';
import { version } from '../../files/version.js';
import { EXIT, UsageError } from '../exit.js';
import {
  hashOf,
  homeOf,
  inParts,
  keepAndPrint,
  type OutputOptions,
  originOf,
  withReport,
} from '../results.js';
import { exitUnlessInterrupted, type RunnerOptions, stopCause, withRunner } from '../runner.js';
import { requirementsOf, type SearchOptions, variedOf } from '../sizing.js';
import { lossesOf, worstOf } from '../surviving.js';

export interface LimitOptions
  extends SearchOptions,
    Omit<StabilityRequest, 'loopOf'>,
    OutputOptions,
    RunnerOptions {}

const NO_SLO =
  'The file states no SLO, so a load counts as sustainable if 99 % of the requests succeed and no backlog grows; specify an SLO with --slo';

/** Checks the options, and returns the search. Throws {@link UsageError}. */
export async function planLimit(source: ScenarioFile, options: Omit<LimitOptions, keyof OutputOptions>) {
  const { file } = source;
  const { vary } = options;
  if (vary === undefined && options.goal === 'smallest')
    throw new UsageError('--goal smallest needs --vary; without it, limit finds the largest load');
  const { scenario, slo: stated, expected, unevaluated } = await requirementsOf(source, options);
  const slo = stated.length > 0 ? stated : availabilityOf(scenario);
  const notes = stated.length > 0 ? [] : [NO_SLO];
  if (slo.length === 0)
    throw new UsageError(
      `${file} has no clients and no bound under expect; use --vary to name the value to change, and --slo to state the requirement`,
    );
  const request = { ...options, slo, unevaluated, ...(options.advice && { loopOf }) };
  const losses = await lossesOf(source, request, expected, scenario);
  const { fixed } = losses[0]!;
  const axis = vary === undefined ? undefined : variedOf(source, vary, fixed);
  const varied = vary === undefined ? scenario.clients.map(({ name }) => `clients.${name}.arrivals`) : [vary];
  const search = async (runner: Runner, listener?: LimitRequest['onAnswer']) => {
    const onAnswer = losses.length === 1 && !losses[0]!.place ? listener : undefined;
    const found = await worstOf(losses, (each) =>
      runLimit({ source, fixed: each, axis, request, onAnswer }, runner),
    );
    if (found === undefined) return undefined;
    const noted = { ...found.result, notes: [...notes, ...found.result.notes!] };
    return { ...found, result: withInputNotes(noted, scenario, varied, stopCause()) };
  };
  return { search };
}

/** Returns the exit code. */
export async function limit(file: string, options: LimitOptions): Promise<number> {
  const source = openScenario(file);
  const { search } = await planLimit(source, options);
  const home = homeOf(options.out, file);
  tryFolder(home);
  const output = inParts(limitSummary, options);
  const found = await withRunner(options, async (runner) => {
    const limited = await search(runner, output.printAnswer);
    if (limited === undefined || !options.report || limited.interrupted) return limited;
    output.printHead(limited.result);
    return { ...limited, result: { ...limited.result, curve: await limited.measureCurve(runner) } };
  });
  if (found === undefined) return exitUnlessInterrupted('inconclusive');
  const { result } = found;
  const loaded = await source.load(found.fixed);
  const assumptions = assumptionsOf(loaded, `The search varies ${result.parameter.label}`);
  const name = `limit-${hashOf([version(), source.sources(), result.rerun])}`;
  const modelPath = (model: string) => modelPathFrom(join(home, name), file, model);
  const replays = Array.from(
    found.replays,
    ([path, each]) => [path, printElsewhere(each, loaded.models, modelPath)] as const,
  );
  await keepAndPrint(
    result,
    { home, name },
    () =>
      withReport(new Map([['rows.csv', sizingCsv(result)], ...replays]), options, (of) =>
        of.renderLimit(result, { ...options, assumptions, origin: originOf([source], options.set) }),
      ),
    output.rest,
    options,
  );
  if (found.interrupted) return exitUnlessInterrupted('inconclusive');
  if (result.answer !== null) return EXIT.pass;
  return found.undecided ? EXIT.inconclusive : EXIT.fail;
}
