/** The assumptions of a result as two tables: what the scenario states, and what its models leave out. */

import type { Assumption } from '../../src/analysis/results/assumption.js';
import { type Block, table } from './page.js';

export function assumptionBlocks(assumptions: readonly Assumption[]): Block[] {
  const stated = assumptions.filter(({ isOmission }) => !isOmission);
  const omitted = assumptions.filter(({ isOmission }) => isOmission);
  return [
    ...tableOf(['Topic', 'Assumption'], stated),
    ...tableOf(['Model', 'Left out or simplified'], omitted),
  ];
}

function tableOf(columns: readonly string[], assumptions: readonly Assumption[]): Block[] {
  const rows = assumptions.flatMap(({ topic, scope, lines }) =>
    lines.map((line, i) => [i > 0 ? '' : scope === undefined ? topic : `${topic} (${scope})`, line]),
  );
  return rows.length === 0 ? [] : [table(columns, rows)];
}
