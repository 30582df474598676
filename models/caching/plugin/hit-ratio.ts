/** Charts a cache's hit ratio against a swept number, with one curve per eviction policy and one panel per variant. */

import { defineSweepChart } from '../../../reports/charts/toolkit.js';
import type { SweepPoint } from '../../../src/plugin.js';
import { sumOf } from '../../../src/plugin-private.js';

export const hitRatio = defineSweepChart({
  name: 'hit-ratio',
  title: 'Hit ratio by policy',
  question: 'Which eviction policy serves the most reads from the cache?',
  howToRead: 'Higher is better. Where a line is flat, the parameter has no effect.',
  needs: 'hit ratios of a cache for several policies and sizes',
  form: 'curves',
  metrics({ parameters }) {
    const policy = parameters.findIndex(
      ({ path, values }) => path.endsWith('.params.eviction') && values.length > 1,
    );
    const cache = parameters[policy]?.path.split('.')[1];
    const at = ({ rows }: SweepPoint) => rows.find(({ measured, of }) => measured === 'hit' && of === cache);
    return [{ name: 'hit ratio', at, curvesBy: policy }];
  },
  finding({ facets, main }) {
    const best = facets.map(({ variants }) => {
      const sums = variants.map(({ points }) => sumOf(points, ({ point }) => main.at(point)?.value ?? 0));
      return variants[sums.indexOf(Math.max(...sums))]!.name;
    });
    const wins = (policy: string) => best.filter((each) => each === policy).length;
    const [first] = best.toSorted((a, b) => wins(b) - wins(a));
    if (wins(first!) === 1 && best.length > 1)
      return `Each of the ${best.length} variants has a different best policy`;
    return `${first} has the highest mean hit ratio${best.length > 1 ? ` in ${wins(first!)} of ${best.length} variants` : ''}`;
  },
});
