/** The changes of a parameter that is `unlimited`. */
import { expect, test } from 'vitest';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { sourceOfText } from '../../../support/advice.js';
import { textOf } from '../../../support/small-scenario.js';

test('an unlimited value is reduced, and never raised', async () => {
  const source = sourceOfText(textOf('caching/signing-key-rotation.yaml'));
  await source.load();
  const labels = candidatesOf({ source, settings: [] }).flatMap(({ steps }) =>
    steps.map(({ label }) => label),
  );
  expect(labels).toContain('reduce the negativeTtl of verifiers from unlimited to 5s');
  expect(labels.filter((label) => /^raise .* from unlimited/.test(label))).toEqual([]);
});
