/** `foretell report` with a file that has several options: measures each, and writes the document that compares them. */

import { optionsSummary } from '../../../reports/pages/options.js';
import type { OptionsResult } from '../../analysis/results/options.js';
import { seedsOf } from '../../experiment/run/simulate.js';
import type { Option } from '../../experiment/search/options/list.js';
import { type Compared, runOptions } from '../../experiment/search/options/run.js';
import { listed } from '../../kernel/text.js';
import { assumptionsOf } from '../../scenario/assumptions.js';
import type { ScenarioFile } from '../../scenario/source.js';
import { version } from '../files/version.js';
import { type DesignOptions, objectiveOf, rerunOf } from './document.js';
import { EXIT } from './exit.js';
import { createOutput } from './output.js';
import { takeDocumentFolder } from './result-folders.js';
import { RESULT_FILE, withReport } from './results.js';
import { exitUnlessInterrupted, withRunner } from './runner.js';

/** Returns the exit code, which says only whether the document is complete. */
export async function reportOptions(
  source: ScenarioFile,
  choice: readonly Option[],
  options: DesignOptions,
): Promise<number> {
  using place = takeDocumentFolder(options, [RESULT_FILE]);
  const { seed, runs } = options;
  const study = { source, ...(seed !== undefined && { seed }), ...(runs !== undefined && { runs }) };
  const compared = await withRunner(options, (runner) => runOptions(choice, study, runner));
  if (compared.variants.length === 0) return exitUnlessInterrupted('inconclusive');
  const result = resultOf(source.file, choice, compared, options);
  const contents = () =>
    withReport(new Map(), { out: options.out, report: true }, ({ renderOptions }) =>
      renderOptions(result, { ...options, assumptions: assumptionsOfAll(choice) }),
    );
  await createOutput(options).finish({ result, place, text: optionsSummary, contents });
  return result.missing.length === 0 ? EXIT.pass : exitUnlessInterrupted('inconclusive');
}

function resultOf(
  file: string,
  choice: readonly Option[],
  compared: Compared,
  options: DesignOptions,
): OptionsResult {
  const { name, question, seed } = choice[0]!.loaded.scenario;
  const expectations = choice.flatMap(({ loaded }) => loaded.scenario.expect);
  return {
    kind: 'options',
    scenario: options.title ?? name,
    question,
    version: version(),
    seeds: seedsOf(options.seed ?? seed, Math.max(...compared.variants.map(({ runs }) => runs))),
    objectives: [...new Map(expectations.map((each) => [each.text, objectiveOf(each)])).values()],
    ...compared,
    rerun: rerunOf(file, options),
    files: {},
  };
}

/** Each assumption once. One that does not hold for all options names those for which it does. */
function assumptionsOfAll(choice: readonly Option[]) {
  const uses = choice.flatMap(({ text, loaded }) => assumptionsOf(loaded).map((each) => ({ each, text })));
  const distinct = Map.groupBy(uses, ({ each }) => JSON.stringify([each.topic, each.lines]));
  const merged = Array.from(distinct.values(), (same) => ({
    ...same[0]!.each,
    ...(same.length < choice.length && { scope: listed(same.map(({ text }) => text)) }),
  }));
  return [...Map.groupBy(merged, ({ topic }) => topic).values()].flat();
}
