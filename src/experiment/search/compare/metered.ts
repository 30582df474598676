/** Adds the utilisation of metered resources, such as disks, to a comparison. The rows of a result cover only stations. */

import type { ResourceResult, Result, Row } from '../../../analysis/results/result.js';

const nameOf = ({ group, resource }: ResourceResult): string => `${group} ${resource}`;

/** The interval from 0 to 1 is a placeholder. Without it, the paired difference would get no confidence interval. */
export const meteredRows = ({ resources = [], seeds }: Result): readonly Row[] =>
  resources.flatMap((each) => {
    const { isStation, utilisation: value } = each;
    if (isStation || value === null) return [];
    const subject = { metric: 'utilisation', of: nameOf(each), operation: 'all', unit: 'ratio' } as const;
    return { ...subject, value, ciLow: 0, ciHigh: 1, runs: seeds.length };
  });

/** The rows of each result, plus rows for each metered resource that is the busiest of its group in any result. */
export function rowsWithMetered(results: readonly Result[]): readonly (readonly Row[])[] {
  const busiest = results.flatMap(({ resources = [] }) =>
    resources
      .filter(({ group, utilisation }) =>
        resources.every((other) => other.group !== group || (other.utilisation ?? 0) <= (utilisation ?? 0)),
      )
      .map(nameOf),
  );
  return results.map((result) => [
    ...result.rows,
    ...meteredRows(result).filter(({ of }) => busiest.includes(of)),
  ]);
}
