/** The expectations of an overview as a table. */

import { type Check, checkText } from './overview.js';
import { type Block, capped, table, verdictCell } from './page.js';

/** Returns no blocks if there are no checks. */
export const checkTable = (checks: readonly Check[]): Block[] =>
  capped(
    table(
      ['Expectation', 'Verdict', 'Observed'],
      checks.map((check) => [checkText(check), verdictCell(check.verdict), check.observed]),
    ),
  );
