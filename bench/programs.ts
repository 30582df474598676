/**
 * Measures real code: two hono nodes and a store, for 2 simulated seconds and about 100 operations.
 *
 *     npm run bench -- programs           seeds per CPU second, with the history checked
 *     npm run bench -- programs express   the same with express
 *     npm run bench -- programs ioredis   the same with ioredis and modelled Redis
 *     npm run bench -- programs 10000     the heap over that many short seeds, in which nodes crash
 *
 * V8 frees dropped contexts late if it has room, so single samples can be high. With `--max-old-space-size=128`, they stay low.
 */
import { runCase } from '../src/experiment/hunt/case.js';
import { loadScenario } from '../src/host/testing/load.js';
import { seedsPerSecond } from './measure.js';

const FILE = 'bench/programs/items.yaml';
const SECONDS = 10;
/** A node crashes at its second request, because of an unhandled rejection. */
const CRASHING = { duration: '100ms', 'nodes.web.env.REJECT_EVERY': 2 };

const EXPRESS = { 'nodes.web.code': './express.mjs' };
const IOREDIS = { 'nodes.web.code': './ioredis.mjs', 'nodes.db.model': 'caching/redis-server' };

const isRedis = process.argv[2] === 'ioredis';
const isExpress = process.argv[2] === 'express';
const seeds = isExpress || isRedis ? 0 : Number(process.argv[2] ?? 0);
const { scenario, models } = loadScenario(FILE, {
  set: seeds > 0 ? CRASHING : isExpress ? EXPRESS : isRedis ? IOREDIS : {},
});
const run = (seed: string) => runCase({ ...scenario, seed }, models);

if (seeds === 0)
  console.log(
    `${seedsPerSecond(run, SECONDS).toFixed(1)} seeds per CPU second, ${run('1').operations} operations in the first`,
  );
else if (globalThis.gc === undefined) throw new Error('start Node with --expose-gc');

let crashed = 0;
for (let seed = 1; seed <= seeds; seed++) {
  if (run(String(seed)).failures.length > 0) crashed++;
  if (seed % Math.ceil(seeds / 10) !== 0) continue;
  globalThis.gc!();
  const { heapUsed, rss } = process.memoryUsage();
  const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(0)} MB`;
  console.log(
    `${seed} seeds, ${crashed} with a crash: heap ${megabytes(heapUsed)}, resident ${megabytes(rss)}`,
  );
}
