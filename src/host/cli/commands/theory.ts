/** `foretell theory`: evaluates queueing formulas, and prints the results as a table or as JSON. */

import type { TheoryResult } from '../../../analysis/results/command-results.js';
import type { Row } from '../../../analysis/results/result.js';
import { isStable, type Prediction, type Theory } from '../../../analysis/stats/theory/prediction.js';
import { pasteable } from '../../files/pasteable.js';
import { printJson, printText } from '../../files/terminal.js';
import { UsageError } from '../exit.js';
import { findTheory } from '../theory/catalogue.js';
import { readOptions } from '../theory/options.js';
import { listing, theoryText } from '../theory/text.js';

/** Runs the command. `args` holds all arguments after `foretell theory`. Without arguments, it lists the theories. */
export function theory(args: readonly string[]): void {
  const [subcommand, ...rest] = args;
  if (subcommand === undefined || subcommand === '--help' || subcommand === '-h') {
    printText(pasteable(listing()));
    return;
  }
  if (subcommand.startsWith('-'))
    throw new UsageError(
      `the name of the formula must be the first argument, as in: foretell theory M/M/c ${args.join(' ')}`,
    );
  const found = findTheory(subcommand);
  const { values, quantiles, json } = readOptions(subcommand, found, rest);
  const result = found.definition.compute(values, quantiles);
  if (!isStable(result)) throw new UsageError(`${subcommand}: ${result.unstable}`);
  if (json) printJson(asJson(result));
  else printText(theoryText(result));
}

function asJson({ name, exact, limit, source, assumes, warnings, predictions }: Theory): TheoryResult {
  return {
    theory: name,
    exact,
    ...(limit === undefined ? {} : { limit }),
    source,
    assumes,
    warnings: warnings ?? [],
    rows: predictions.map((each) => asRow(each, name)),
  };
}

/**
 * Converts a prediction to a result row with no runs. The row has an interval only if the prediction was fitted to
 * data.
 */
const asRow = ({ metric, of, quantile, value, unit, interval }: Prediction, name: string): Row => ({
  metric,
  of: of ?? name,
  operation: 'all',
  ...(quantile === undefined ? {} : { quantile }),
  value: Number.isFinite(value) ? value : null,
  unit,
  ciLow: interval?.low ?? null,
  ciHigh: interval?.high ?? null,
  runs: 0,
  ...(Number.isFinite(value) ? {} : { missing: 'no mean' }),
});
