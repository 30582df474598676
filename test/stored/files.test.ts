/** The results, shards, histories, links and scenarios of released versions open with all their content. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { DocumentPart } from '../../reports/pages/document.js';
import { blocksOf } from '../../reports/pages/page.js';
import { savedPart } from '../../reports/pages/saved-part.js';
import { warningTexts } from '../../reports/reason-text.js';
import type { HuntResult } from '../../src/analysis/results/hunt.js';
import { published } from '../../src/host/cli/published.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import { textOf } from '../../src/host/page/link.js';
import { FORMATS, project, STORED, writerOf } from './formats.js';

/** Markdown escapes punctuation, so texts are compared by their letters and digits. */
const wordsOf = (text: string) => text.replace(/[^\p{L}\d]+/gu, '');

describe.for(FORMATS)('format %s', (format) => {
  const blocks = `${format}/result/blocks.json`;

  test('a report has the answer, the tables, the charts, the assumptions and the version of a result', () => {
    const { foretell, read } = project();
    const { status, stdout } = foretell('report', `${format}/result/result.json`, '--out', 'document');
    expect([status, stdout]).toEqual([0, expect.not.stringContaining('Warning')]);
    const part: DocumentPart = JSON.parse(read(blocks)).part;
    // A document has the leading charts of each result.
    const charts = blocksOf(part.blocks, 'chart').slice(0, 3);
    const texts = [
      `Foretell ${writerOf(format)}`,
      JSON.parse(read(`${format}/result/result.json`)).digest,
      ...blocksOf(part.blocks, 'answer').map(({ text }) => text),
      ...blocksOf(part.blocks, 'table').flatMap(({ rows }) => rows.flat().map(({ text }) => text)),
      ...charts.map(({ finding }) => finding),
      ...part.assumptions.flatMap(({ lines }) => lines),
    ];
    const markdown = wordsOf(read('document/report.md'));
    expect(texts.length).toBeGreaterThan(30);
    expect(texts.filter((text) => !markdown.includes(wordsOf(text)))).toEqual([]);
    expect(charts).toHaveLength(3);
    for (const { name } of charts)
      expect(read(`document/charts/1-${name}.svg`)).toBe(read(`${format}/result/charts/${name}.svg`));
  });

  test.for([
    ['cut', /.{100}\n$/, ''],
    ['edited', '143 ms', '43 ms'],
  ] as const)('blocks that were %s are refused', ([, from, to]) => {
    const { foretell, edit } = project();
    edit(blocks, from, to);
    expect(foretell('report', `${format}/result`)).toMatchObject({
      status: 64,
      stderr: expect.stringContaining(`${blocks} was changed`),
    });
  });

  test('shards merge with all their seeds, failures and counts, and keep their version', () => {
    const { foretell, read } = project();
    const folders = [`${format}/shards/1`, `${format}/shards/2`];
    const [one, two] = folders.map((each): HuntResult => JSON.parse(read(`${each}/result.json`)));
    const { status, stdout } = foretell('merge', ...folders, '--json');
    const merged: HuntResult = JSON.parse(stdout);
    const { replay, files, ...minimal } = one!.failures[0]!.minimal!;
    expect(status).toBe(1);
    expect(merged).toMatchObject({
      version: writerOf(format),
      seeds: { done: 6 },
      operations: one!.operations + two!.operations,
      events: one!.events + two!.events,
      failures: [{ signature: 'linearizable(app)', seeds: ['1', '3', '4'], minimal }],
    });
    expect(Object.keys(merged)).toEqual(Object.keys(one!));
    expect(read(merged.failures[0]!.minimal!.files.scenario!)).toBe(read(`${folders[0]}/minimal.yaml`));
    expect(foretell('merge', ...folders).stdout).toMatch(/^FAIL[\s\S]*linearizable\(app\) fails in 3 of 6/);
  });

  test.for(['jsonl', 'edn'])('a history in %s fails because of its stale read', (extension) => {
    const { foretell, edit } = project();
    const file = `${format}/history.${extension}`;
    const check = () => foretell('check', file, '--object', 'cas-register');
    const { status, stdout } = check();
    expect(status).toBe(1);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(
      /"read null" of process 1 .* served by db\/2.* 3 ok, 0 fail, 0 info/,
    );
    edit(file, /(?<before>\bok\b.*read.*\[0[, ]+)(null|nil)/, '$<before>2');
    expect(check().status).toBe(0);
  });

  test('a link has the text of its scenario', async () => {
    const { read } = project();
    const fragment = read(`${format}/link.txt`).trim();
    expect(await textOf(fragment)).toBe(read('latency.yaml'));
    await expect(textOf(fragment.slice(0, -20))).rejects.toThrow('damaged');
  });
});

test('a report warns if it joins results of several versions, and accepts a later one with the same blocks', () => {
  const { foretell, at, read } = project();
  const blocks = '0.5/result/blocks.json';
  writeFileSync(at(blocks), savedPart({ ...JSON.parse(read(blocks)).part, version: '9.0.0' }));
  expect(foretell('report', '0.4/result', '0.5/result')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Warning: The results come from Foretell 0.4.0 and 9.0.0.'),
  });
});

test('shards of different versions are refused', () => {
  expect(project().foretell('merge', '0.4/shards/1', '0.5/shards/2')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('expected foretell 0.4.0, received foretell 0.5.0'),
  });
});

test.for(readdirSync(join(STORED, 'scenarios')))('the scenario %s loads without a warning', async (name) => {
  const warnings: unknown[] = [];
  const { scenario } = await openScenario(join(STORED, 'scenarios', name), (each) =>
    warnings.push(each),
  ).load();
  expect(scenario.expect).not.toEqual([]);
  expect(warnings).toEqual([]);
});

test.for(['lucky placement', 'inexact warm start', 'lasting defect', 'large heap'])(
  'a stored result keeps the text of the former warning "%s"',
  (kind) => {
    const warnings = [{ kind, group: 'api', text: 'The text of an earlier version' }];
    const stored = { ...JSON.parse(project().read('0.5/result/result.json')), warnings };
    expect(published(stored)).toMatchObject({ warnings });
    expect(warningTexts(stored)).toEqual([warnings[0]!.text]);
  },
);
