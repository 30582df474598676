/**
 * Compares the LSM tree with RocksDB's db_bench (Debian: rocksdb-tools). Each setting takes one to three minutes.
 *
 *   npm run bench -- rocksdb                                    measures the settings of rocksdb/settings.ts
 *   npm run bench -- rocksdb --save                             also replaces rocksdb/measured.json
 *   npm run bench -- rocksdb --replay                           uses rocksdb/measured.json instead of db_bench
 *   npm run bench -- rocksdb --num=50000 --compaction_style=1   measures one other setting; see BASE for the flags
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { measureRocksDb } from './rocksdb/db-bench.js';
import { compareWith, engineOf } from './rocksdb/model.js';
import { isInRange, type Measurement } from './rocksdb/procedure.js';
import { BASE, CASES, type Case } from './rocksdb/settings.js';

const FILE = new URL('../../bench/rocksdb/measured.json', import.meta.url);

const numeric = Object.fromEntries(Object.keys(BASE).map((name) => [name, { type: 'string' } as const]));
const { save, replay, ...given } = parseArgs({
  options: { ...numeric, save: { type: 'boolean' }, replay: { type: 'boolean' } },
}).values;
const custom = Object.fromEntries(Object.entries(given).map(([name, text]) => [name, Number(text)]));
const isCustom = Object.keys(custom).length > 0;
if (!Object.values(custom).every((value) => value >= 0))
  throw new Error('The flags of db_bench take plain numbers.');
if (isCustom && (save || replay)) throw new Error('--save and --replay apply only to the built-in settings.');
if (isCustom) console.log('engine:', engineOf({ ...BASE, ...custom }));

const cases: readonly Case[] = isCustom ? [{ name: 'command line', heldOut: true, flags: custom }] : CASES;
const measured: Record<string, Measurement> = replay ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
const cells = ({ real, model }: { real: number; model: number }, unit: number) =>
  `${(real / unit).toFixed(1)} | ${(model / unit).toFixed(1)} | ${model >= real ? '+' : '−'}${Math.abs(100 * (model / real - 1)).toFixed(0)} %`;

console.log(
  '| Setting | Held out | Write amplification | Model | Error | Stalls begin (MB/s) | Model | Error |',
);
console.log('|---|---|---|---|---|---|---|---|');
for (const { name, heldOut, flags } of cases) {
  measured[name] ??= await measureRocksDb({ ...BASE, ...flags });
  const { amplification, stallRate } = await compareWith({ ...BASE, ...flags }, measured[name]);
  const stalls = isInRange(measured[name]) ? cells(stallRate, 1e6) : 'out of range | – | –';
  console.log(`| ${name} | ${heldOut ? 'yes' : 'no'} | ${cells(amplification, 1)} | ${stalls} |`);
}
if (save) writeFileSync(FILE, `${JSON.stringify(measured, null, 2)}\n`);
