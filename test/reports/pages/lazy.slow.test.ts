/** Vega is loaded by rendering and by nothing else. */
import { expect, test, vi } from 'vitest';
import { renderReport } from '../../../src/host/builtin.js';
import { smallRun } from './fixture-edges.js';
import { emptyRun } from './fixtures.js';

// This mock is hoisted above the imports, so loading one of these modules in this file fails.
vi.mock('vega', () => Promise.reject(new Error('vega was loaded')));
vi.mock('vega-lite', () => Promise.reject(new Error('vega-lite was loaded')));
vi.mock('@resvg/resvg-js', () => Promise.reject(new Error('resvg was loaded')));

test('importing the report and writing one without charts does not load Vega', async () => {
  const { files } = await renderReport(emptyRun());
  expect([...files.keys()]).toEqual(['blocks.json', 'report.html', 'report.md', 'rows.csv']);
});

test('drawing a chart loads Vega', async () => {
  await expect(renderReport(smallRun(), { charts: ['dashboard'] })).rejects.toMatchObject({
    cause: { message: expect.stringMatching(/^vega(-lite)? was loaded$/) },
  });
});
