/**
 * The time and the memory that importing a million spans takes, beside `JSON.parse` of the same lines.
 *
 *     npm run bench -- import [copies]
 *
 * The file repeats the traces of the tutorial under new ids. It takes about 1 GB in the temporary folder.
 */
import { appendFileSync, createReadStream, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { gunzipSync } from 'node:zlib';
import { readMeasurements } from '../src/host/files/measurements.js';
import { draftOf } from '../src/import/import.js';
import { usedMs } from './measure.js';

const COPIES = Number(process.argv[2] ?? 147);
const folder = mkdtempSync(join(tmpdir(), 'foretell-import-'));
const file = join(folder, 'spans.jsonl');
const original = gunzipSync(readFileSync('docs/tutorials/shop.otlp.jsonl.gz')).toString();
for (let copy = 0; copy < COPIES; copy++)
  appendFileSync(file, original.replaceAll('"traceId":"', `"traceId":"${copy}`));

let parsing = 0;
for await (const line of createInterface({ input: createReadStream(file) })) {
  const before = usedMs();
  JSON.parse(line);
  parsing += usedMs() - before;
}
const before = usedMs();
const found = await readMeasurements([file]);
const reading = usedMs() - before;
draftOf(found, { name: 'bench' }).text();
const importing = usedMs() - before;
rmSync(folder, { recursive: true });

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;
console.log(`${found.spans.count} spans; CPU time of JSON.parse: ${seconds(parsing)}`);
console.log(
  `import: ${seconds(importing)}, of which ${seconds(reading)} to read; ratio ${(importing / parsing).toFixed(2)}`,
);
console.log(`peak resident memory: ${Math.round(process.resourceUsage().maxRSS / 1024)} MiB`);
