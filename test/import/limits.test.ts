/** An import ends as soon as its files exceed a limit. */
import { mkdtempDisposableSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readMeasurements } from '../../src/host/files/measurements.js';
import { Found } from '../../src/import/found.js';
import { JSON_BYTES_MAX, SERVICES_MAX, SPANS_MAX, YAML_BYTES_MAX } from '../../src/import/limits.js';
import { FileReader } from '../../src/import/read-file.js';
import { numbersFrom } from '../../src/kernel/collect.js';
import { asOtlp, foundIn, imported, times } from './imported.js';

/** Reads a file that begins with `head`, and has zeros up to `size`. */
async function read(head: string | Buffer, size = head.length): Promise<Found> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'import-'));
  const file = join(folder.path, 'file');
  writeFileSync(file, head);
  truncateSync(file, size);
  return await readMeasurements([file]);
}

test('a JSON document is refused by the size of its file', async () => {
  await expect(read('{\n"data": [\n{},\n', JSON_BYTES_MAX + 1)).rejects.toThrow(
    /file: a JSON document .* 256 MiB/,
  );
});

test('a file of zeros is refused at its first block', async () => {
  expect((await read('', 2 * JSON_BYTES_MAX)).problems).toMatchObject([
    { reason: expect.stringContaining('binary') },
  ]);
});

test('empty and compressed files are told apart from their first bytes', async () => {
  expect((await read('')).problems).toMatchObject([{ reason: 'the file is empty' }]);
  expect((await read(gzipSync('latency_ms\n5\n6'))).measurements).toMatchObject([{ requests: 2 }]);
});

test('a document of several blocks keeps the numbers of its lines', async () => {
  expect((await read(`[\n${'"abcdefghi",\n'.repeat(50_000)}}`)).problems[0]).toMatchObject({ line: 50_002 });
});

test.each(['y\n', '\n'])('a file of the lines %j is refused by its start', async (line) => {
  expect((await read(line.repeat(1000), 2 * JSON_BYTES_MAX)).problems).toMatchObject([
    { reason: expect.stringContaining('the format is none of') },
  ]);
});

test('a YAML document is refused before it is parsed', () => {
  expect(() => foundIn(`apiVersion: v1\n# ${'x'.repeat(YAML_BYTES_MAX)}`)).toThrow(
    'a YAML document is larger than 8 MiB',
  );
});

test('aliases that multiply are refused', () => {
  const levels = numbersFrom(0, 12).map((i) => `x-${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`)}]`);
  const { problems } = foundIn(['x-0: &a0 [1]', ...levels, 'services: { a: { image: a } }'].join('\n'));
  expect(problems).toMatchObject([{ reason: expect.stringContaining('more than 10,000 times') }]);
});

test('the span after the last one ends the import', () => {
  const found = new Found();
  const reader = new FileReader('file', found);
  const line = asOtlp([{ service: 'api', kind: 'server', at: 0, ms: 1 }]);
  found.spans.count = SPANS_MAX - 1;
  reader.line(line);
  expect(() => reader.line(line)).toThrow('more than 5,000,000 spans');
});

test('too many services or workloads are refused', () => {
  const traces = times(SERVICES_MAX + 1, (i) => ({ service: `s${i}`, at: 0, ms: 1 }));
  expect(() => foundIn(asOtlp(traces))).toThrow('more than 1,000 services');
  const workloads = traces.map(({ service: name }) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
  }));
  expect(() => imported(JSON.stringify(workloads))).toThrow('more than 1,000 workloads');
});
