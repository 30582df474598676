/** The measures and roles that a node group has because of its steps. */
import type { MeasuresSpec } from '../../model/params.js';
import { BATCH_SIZE, BATCH_WAIT } from '../../model/process.js';
import { isBatch } from './batch.js';
import type { OperationSteps } from './compile.js';
import { keywordOf } from './keywords.js';
import { allSteps } from './parts.js';

export function measuresOfSteps(operations: readonly OperationSteps[]): MeasuresSpec | undefined {
  const all = [
    batchMeasures(operations) ?? [],
    measuredBy(operations).map(({ measures }) => measures),
  ].flat();
  return all.length === 0 ? undefined : Object.assign({}, ...all);
}

export const measuredBy = (operations: readonly OperationSteps[]) =>
  operations.flatMap(({ steps }) => [...allSteps(steps)].flatMap((step) => keywordOf(step).measured ?? []));

export const rolesOfSteps = (operations: readonly OperationSteps[]): readonly string[] => [
  ...new Set(
    operations.flatMap(({ steps }) => [...allSteps(steps)].flatMap((step) => keywordOf(step).roles ?? [])),
  ),
];

function batchMeasures(operations: readonly OperationSteps[]): MeasuresSpec | undefined {
  if (!operations.some(({ steps }) => [...allSteps(steps)].some(isBatch))) return undefined;
  return {
    [BATCH_SIZE]: { kind: 'count', doc: 'requests per batch' },
    [BATCH_WAIT]: {
      kind: 'duration',
      doc: 'time until the batch of a request begins',
      elapsed: true,
      never: 'the request was dropped before its batch began',
    },
  };
}
