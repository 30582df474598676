/** Mutants of the inputs of `foretell cache` and `foretell import`. */
import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { parseAllDocuments, stringify } from 'yaml';
import { asJaeger, asOtlp, asZipkin, MANIFESTS, type Sketch } from '../../import/imported.js';
import type { Dice, Mutant } from './mutant.js';
import { mutateText } from './text.js';
import { extremeNumber, mutateTree, remove, repeat, sibling, wrongType } from './tree.js';

const CHANGES = [extremeNumber, extremeNumber, wrongType, wrongType, sibling, sibling, remove, repeat];

const times = <T>(count: number, make: (i: number) => T) => Array.from({ length: count }, (_, i) => make(i));

function recorded(name: string): string {
  const bytes = readFileSync(new URL(`../../import/data/${name}`, import.meta.url));
  return name.endsWith('.gz') ? String(gunzipSync(bytes)).split('\n', 150).join('\n') : String(bytes);
}

const REQUESTS = times(4, (i): Sketch => {
  const call = (service: string, at: number, kind: 'server' | 'consumer'): Sketch => ({
    service: 'api',
    kind: kind === 'server' ? 'client' : 'producer',
    at,
    ms: 8,
    tags: { error: i === 3 },
    below: [{ service, kind, at: at + 1, ms: 5 + i / 2 }],
  });
  const query: Sketch = { service: 'api', kind: 'client', at: 21, ms: 2, tags: { 'db.system': 'mysql' } };
  const below = [call('stock', 1, 'server'), call('stock', 11, 'server'), call('mail', 2, 'consumer'), query];
  return { service: 'api', kind: 'server', at: 0, ms: 25 + i, below };
});

type Syntax = 'json' | 'lines' | 'yaml' | 'text';
const IMPORTED: readonly (readonly [name: string, text: string, syntax: Syntax])[] = [
  ['OTLP', asOtlp(REQUESTS), 'lines'],
  ['Jaeger', asJaeger(REQUESTS), 'json'],
  ['Zipkin', asZipkin(REQUESTS), 'json'],
  ['k6 summary', recorded('k6-summary.txt'), 'json'],
  ['k6 points', recorded('k6.jsonl.gz'), 'lines'],
  ['manifests', MANIFESTS.slice(0, MANIFESTS.lastIndexOf('---')), 'yaml'],
];
const TABLES = [
  'k6.csv.gz',
  'requests.csv.gz',
  'hdrhistogram-js.hlog',
  'hdrhistogram-percentiles-us.txt',
].map((name) => [name, recorded(name), 'text'] as const);

function mutated(text: string, syntax: Syntax, dice: Dice, log: string[]): string {
  if (syntax === 'text' || dice.chance(0.2)) return mutateText(text, dice, log);
  const documents: unknown[] =
    syntax === 'yaml'
      ? parseAllDocuments(text).map((each) => each.toJS())
      : (syntax === 'json' ? [text] : text.trim().split('\n')).map((each) => JSON.parse(each));
  mutateTree(documents, CHANGES, dice.pick([1, 2, 4, 12]), dice, log);
  if (syntax === 'yaml') return documents.map((each) => stringify(each)).join('---\n');
  return documents.map((each) => JSON.stringify(each)).join('\n');
}

function withOtherBytes(original: Uint8Array, dice: Dice, log: string[]): Uint8Array {
  const bytes = original.slice(0, dice.chance(0.3) ? dice.below(original.length) : undefined);
  for (let left = dice.below(6); left > 0; left--)
    bytes[dice.below(bytes.length)] = dice.pick([0, 1, 127, 255]);
  log.push('replace bytes');
  return bytes;
}

export function importMutant(index: number, dice: Dice): Mutant {
  const [name, text, syntax] = index % 4 === 3 ? dice.pick(TABLES) : dice.pick(IMPORTED);
  const log: string[] = [];
  const content = mutated(text, syntax, dice, log);
  const files = {
    input: dice.chance(0.05) ? withOtherBytes(gzipSync(content), dice, log) : content,
    ...(dice.chance(0.3) && { intact: dice.pick(IMPORTED)[1] }),
  };
  const commands = [['import', ...Object.keys(files)]];
  return { origin: `${name}: ${log.join('; ')}`, files, commands };
}

const keyOf = (i: number) => (i * i) % 23;
const operationOf = (i: number) => ['get', 'get', 'set', 'get', 'delete'][i % 5];
const CACHE_TRACES = Object.entries({
  keys: times(40, keyOf),
  csv: ['time,key,size,op,ttl,op_count', ...times(40, (i) => [i, keyOf(i), 100 + i, operationOf(i), 9, 1])],
  twitter: times(40, (i) => [i, `k${keyOf(i)}`, 8, 100 + i, 1, operationOf(i), 9]),
});
const ORACLE = new Uint8Array(new Int32Array(times(40, (i) => [i, keyOf(i), 0, 100, -1, -1]).flat()).buffer);
const CACHE_OPTIONS = [
  ['--eviction', 'all', '--sizes', '5'],
  ['--eviction', 'all', '--sizes', '1KiB'],
  ['--operations'],
  ['--like', 'redis', '--operations'],
  ['--like', 'memcached'],
  ['--ttl', '5s', '--sample', '50%'],
  [],
];

export function cacheMutant(index: number, dice: Dice): Mutant {
  const [name = 'oracleGeneral', lines] = CACHE_TRACES[index % 4] ?? [];
  const log: string[] = [];
  const mutatedRows = (rows: unknown[]) => {
    if (dice.chance(0.5)) return mutateText(rows.join('\n'), dice, log);
    mutateTree(rows, [extremeNumber], 3, dice, log);
    return rows.join('\n');
  };
  const content = lines ? mutatedRows(structuredClone(lines)) : withOtherBytes(ORACLE, dice, log);
  const trace = dice.chance(0.05) ? withOtherBytes(gzipSync(content), dice, log) : content;
  const command = [
    'cache',
    'trace',
    ...dice.pick(CACHE_OPTIONS),
    ...(dice.chance(0.1) ? [] : ['--no-report']),
  ];
  return { origin: `${name}: ${log.join('; ')}`, files: { trace }, commands: [command] };
}
