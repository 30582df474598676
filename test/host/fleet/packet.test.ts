/** Data passes through the job queue unchanged, and data that Foretell did not write is rejected. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import type { RunOptions } from '../../../src/experiment/run/job.js';
import { runJob } from '../../../src/experiment/run-one.js';
import { createModuleFolder, packModules, unpackModules } from '../../../src/host/fleet/modules.js';
import { packChunk, packOutcomes, unpackChunk, unpackOutcomes } from '../../../src/host/fleet/packet.js';
import { withoutKeywords } from '../../../src/language/outside.js';
import { models, scenarioOf } from '../../support/small-scenario.js';

const options: RunOptions = { queue: 'fast', shuffleTies: false };
const scenario = scenarioOf('queueing/hockey-stick.yaml', { duration: '10s', warmUp: '1s' });
const modules = { own: [], plugins: [], programs: [], texts: {} };

test('outcomes survive serialisation, including Maps, typed arrays and infinities', () => {
  const outcomes = ['1', '2'].map((seed) => runJob({ scenario, models }, seed, options));
  expect(unpackOutcomes(packOutcomes({ outcomes, took: 1 }), ['1', '2']).outcomes).toEqual(outcomes);
});

test('scenarios survive serialisation', () => {
  const chunk = {
    options,
    points: [{ name: 'x', scenario: withoutKeywords(scenario), modules }],
    runs: [{ point: 0, seed: '1' }],
  };
  expect(unpackChunk(packChunk(chunk))).toEqual(chunk);
});

test.each([
  ['arbitrary text', 'rm -rf'],
  ['a packet of another type', packOutcomes({ outcomes: [], took: 1 })],
  ['an object', { runs: [] }],
])('%s in the queue is refused', (_, text) => {
  expect(() => unpackChunk(text)).toThrow();
});

test.each(['finished', 'case', 'pilot', 'lost'])('an outcome %s without its content is refused', (kind) => {
  const text = packOutcomes({ outcomes: [{ kind, seed: '1' } as never], took: 1 });
  expect(() => unpackOutcomes(text, ['1'])).toThrow(/Foretell did not write/);
});

test('outcomes of other seeds are refused', () => {
  const outcomes = [{ kind: 'lost', seed: '1', why: 'x' }] as const;
  expect(() => unpackOutcomes(packOutcomes({ outcomes, took: 1 }), ['2'])).toThrow(/different seeds/);
  expect(unpackOutcomes(packOutcomes({ outcomes, took: 1 }), ['1']).outcomes).toEqual(outcomes);
});

test('modules outside of their folder are refused', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-modules-'));
  const path = join(folder, 'a.js');
  writeFileSync(path, 'export const a = 1;');
  const packed = await packModules({
    own: [{ path: './a.js', url: pathToFileURL(path).href }],
    plugins: [],
    programs: [],
  });
  rmSync(folder, { recursive: true });
  expect(packed).toEqual({
    own: [{ path: './a.js', file: 'a.js' }],
    plugins: [],
    programs: [],
    texts: { 'a.js': 'export const a = 1;' },
  });
  const there = createModuleFolder();
  onTestFinished(() => rmSync(there, { recursive: true }));
  const files = unpackModules(packed, there);
  expect(await import(files.own[0]!.url)).toMatchObject({ a: 1 });
  expect(() => unpackModules({ ...packed, texts: { '../a.js': '' } }, there)).toThrow(/outside/);
});
