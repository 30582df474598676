/** `foretell limit`: the load that a design holds, what gives first, and what overloads do. */

import { sizingCsv } from '../../../../reports/pages/csv.js';
import { limitSummary } from '../../../../reports/pages/limit-page.js';
import { runLimit } from '../../../experiment/limit/run.js';
import { sloOf } from '../../../experiment/limit/slo.js';
import type { SizingAsked } from '../../../experiment/size/run.js';
import { tryFolder } from '../../files/read-write.js';
import { openScenario } from '../../files/scenario-file.js';
import { version } from '../../files/version.js';
import { EXIT, UsageError } from '../exit.js';
import { hashOf, homeOf, keepAndPrint, type OutputOptions, withReport } from '../results.js';
import { type RunnerOptions, withRunner } from '../runner.js';
import { settingsOf } from '../settings.js';
import { fixedOf, variedOf } from '../sizing.js';

export interface LimitOptions extends Omit<SizingAsked, 'slo'>, OutputOptions, RunnerOptions {
  readonly slo?: readonly string[];
}

/** Returns the exit code. */
export async function limit(file: string, options: LimitOptions): Promise<number> {
  const source = openScenario(file);
  const { vary } = options;
  if (vary === undefined && options.goal === 'smallest')
    throw new UsageError('--goal smallest needs --vary; without it, limit finds the largest load');
  const { slo, notes } = options.slo
    ? { slo: options.slo, notes: [] }
    : sloOf(
        (await source.load(settingsOf(options.set))).scenario,
        vary === undefined || /^clients\.[^.]+\.(arrivals|count)/.test(vary),
      );
  if (slo.length === 0)
    throw new UsageError(`${file} has no clients and expects no bound; limit then needs --vary and --slo`);
  const asked = { ...options, slo };
  const fixed = await fixedOf(source, asked);
  const axis = vary === undefined ? undefined : variedOf(source, vary, fixed);
  const home = homeOf(options.out, file);
  tryFolder(home);
  const found = await withRunner(options, (runner) => runLimit({ source, fixed, axis, asked }, runner));
  if (found === undefined) return EXIT.interrupted;
  const result = { ...found.result, notes: [...notes, ...found.result.notes!] };
  await keepAndPrint(
    result,
    { home, name: `limit-${hashOf([version(), source.sources(), result.rerun])}` },
    () =>
      withReport(new Map([['rows.csv', sizingCsv(result)]]), options, (of) =>
        of.renderLimit(result, options),
      ),
    limitSummary,
    options,
  );
  if (found.interrupted) return EXIT.interrupted;
  if (result.answer !== null) return EXIT.valid;
  return found.undecided ? EXIT.unknown : EXIT.invalid;
}
