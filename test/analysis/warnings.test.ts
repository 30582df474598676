/** The catalogue of warnings, and their form in JSON. */
import { expect, test } from 'vitest';
import { warnings } from '../../src/analysis/results/warning.js';
import { WARNINGS, type Warning, warningText } from '../../src/analysis/warnings.js';
import { published } from '../../src/host/cli/published.js';

const examples = Object.entries(WARNINGS).map(([kind, { example }]) => ({ kind, ...example }) as Warning);

test('a warning that is read back from JSON keeps its values and its wording', () => {
  const json = JSON.parse(JSON.stringify(published({ steadiness: { kind: 'steady' }, warnings: examples })));
  expect(warnings.parse(json.warnings)).toEqual(
    examples.map((each) => ({ ...each, text: warningText(each) })),
  );
  expect(warnings.safeParse(examples).success).toBe(false); // the schema requires the text
  expect(examples.map(warningText).join()).not.toMatch(/undefined|NaN/);
});

test('the warnings of a command without runs are published unchanged', () => {
  expect(published({ warnings: ['A text'] })).toEqual({ warnings: ['A text'] });
});
