/** `foretell estimate` on every scenario of the repository. */
import { expect, test } from 'vitest';
import { estimateText } from '../../../../reports/pages/estimate-page.js';
import { estimateResult } from '../../../../src/analysis/results/estimate.js';
import { estimate } from '../../../../src/experiment/predict/estimate/estimate.js';
import { files, models, scenarioOf } from '../../../support/small-scenario.js';

test.each(files)('%s has an estimate with finite numbers', (file) => {
  const result = estimate(scenarioOf(file), models, { utilisation: 0.7, nodeAvailability: 0.999 });
  expect(estimateText(estimateResult.parse(result), { width: 80, color: false })).not.toMatch(
    /NaN|Infinity|undefined/,
  );
});
