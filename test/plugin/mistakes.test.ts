/** A mistake in a plugin is reported as a usage error that names the faulty part. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtinFamilies } from '../../models/index.js';
import { dashboard } from '../../reports/charts/dashboard.js';
import { problemOfFamily } from '../../src/host/files/family-problems.js';
import { loadScenario } from '../../src/host/files/scenario-file.js';
import { UsageError } from '../../src/kernel/thrown.js';
import { defineChannel } from '../../src/model/index.js';
import { defineFamily, eventsOf } from '../../src/plugin.js';
import { converges } from '../../src/scenario/expectations/converges.js';
import type { FamilyDefinition } from '../../src/scenario/family.js';
import { compute } from '../../src/sim/steps/compute.js';

const problemOf = (parts: object) =>
  problemOfFamily(defineFamily({ name: 'mine', ...parts } as FamilyDefinition), builtinFamilies);

test.each([
  [{ expectations: [converges] }, 'the expectation converges is defined twice'],
  [{ expectations: [{ ...converges, name: 'lag' }] }, 'the expectation lag is defined twice'],
  [{ steps: [compute] }, 'the step compute is defined twice'],
  [{ charts: [dashboard] }, 'the chart dashboard is defined twice'],
  [{ name: 'caching' }, 'the family caching is defined twice'],
  [{ expectations: [{ ...converges, name: 'mine', needs: undefined }] }, 'the expectation mine lacks needs'],
  [{ charts: [{ name: 'mine', title: '', question: '', needs: '' }] }, 'lacks howToRead, applies, spec'],
])('a family is rejected: %#', (parts, problem) => {
  expect(problemOf(parts)).toContain(problem);
});

test('complete parts with new names are accepted', () => {
  expect(
    problemOf({ expectations: [{ ...converges, name: 'mine' }], charts: [{ ...dashboard, name: 'mine' }] }),
  ).toBeUndefined();
});

test('a misspelt key of defineFamily is named, with the correct one', () => {
  expect(() => problemOf({ sweepcharts: [] })).toThrow(
    'defineFamily has no key sweepcharts; did you mean sweepCharts?',
  );
});

test('reading a channel that is not among the needs says what to add', () => {
  const read = () => eventsOf({ observed: new Map() }, defineChannel('mine/events'));
  expect(read).toThrow(UsageError);
  expect(read).toThrow('the channel mine/events was not recorded; add it to the needs');
});

test('a plugin that does not exist is the only problem reported', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-plugin-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'a.yaml'), 'plugins: [./gone.mjs]\nnodes: { a: { model: gone/model } }\n');
  await expect(loadScenario(join(folder, 'a.yaml'))).rejects.toThrow(
    /a\.yaml: plugins: there is no file \.\/gone\.mjs; [^\n]*$/,
  );
});
