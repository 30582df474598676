/**
 * Measures a seed with 50 short transactions on a real PostgreSQL server, against the same program without Foretell.
 *
 *     npm run bench -- postgres   the elapsed time of both, with the reset of the database
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { simulate } from '../src/experiment/run/simulate.js';
import { Cluster, SUPERUSER } from '../src/host/postgres/cluster.js';
import { findPostgres } from '../src/host/postgres/find.js';
import { loadScenario } from '../src/host/testing/load.js';
import { connectTo } from './postgres/connect.js';

const FOLDER = 'bench/postgres';
const ROUNDS = 21;

const { transfer } = await import(resolve(FOLDER, 'transfers.mjs'));
const { scenario, models } = loadScenario(`${FOLDER}/transfers.yaml`);
const cluster = new Cluster(findPostgres());
cluster.start();
const admin = await connectTo(cluster, 'postgres');
await admin.query('CREATE DATABASE template');
cluster.runScript('template', readFileSync(`${FOLDER}/schema.sql`, 'utf8'));

async function direct(): Promise<void> {
  await admin.query('DROP DATABASE IF EXISTS app WITH (FORCE)');
  await admin.query('CREATE DATABASE app TEMPLATE template STRATEGY file_copy');
  await transfer({ host: cluster.folder, user: SUPERUSER, database: 'app' });
}

function simulated(seed: number): void {
  const { stopped, violations } = simulate(scenario, models, { seed: String(seed) }).record;
  if (stopped !== undefined || violations.length > 0) throw new Error(stopped ?? violations[0]!.explanation);
}

const times: [number[], number[]] = [[], []];
for (let round = 0; round < ROUNDS; round++)
  for (const [i, work] of [direct, simulated].entries()) {
    const began = performance.now();
    await work(round);
    times[i]!.push(performance.now() - began);
  }
const [without, within] = times.map((each) => each.sort((a, b) => a - b)[ROUNDS >> 1]!) as [number, number];
console.log(
  `without Foretell ${without.toFixed(0)} ms, a seed ${within.toFixed(0)} ms, ratio ${(within / without).toFixed(1)}`,
);
// The cluster removes itself when this process ends.
process.exit();
