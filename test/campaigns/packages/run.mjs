/**
 * Runs an ordinary use of each pinned package from its TypeScript source, without faults, and compares the results with
 * the table in the guide. `--write` updates that table. Names of programs select rows, and leave the table alone.
 *
 *     npm run campaign -- packages [--write | PROGRAM...]
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const load = (path) => import(new URL(`../../../dist/src/${path}.js`, import.meta.url).href);
const { simulate } = await load('experiment/run/simulate');
const { loadScenario } = await load('host/testing/load');

const GUIDE = '../../../docs/how-to/run-real-code.md';
const HEAD = '| package | use | result |\n|---|---|---|\n';

const POSTGRES = { db: { model: 'databases/postgres-server', params: { schema: '../programs/schema.sql' } } };
const REDIS = { cache: { model: 'caching/redis-server' } };
const MODEL = { server: { model: 'database' } };

const CASES = [
  { program: 'dotenv', use: '`dotenv/config` with a listed `.env`', files: ['../.env'] },
  { program: 'koa', use: 'middleware' },
  { program: 'pino', use: 'a child logger, without transports' },
  { program: 'nestjs', name: '@nestjs/core', use: 'a controller with an injected service' },
  { program: 'ws', use: 'server and client' },
  { program: 'socket.io', use: 'server and client, with the upgrade from polling' },
  {
    program: 'prisma',
    name: '@prisma/orm-postgres',
    use: 'a transaction',
    generator: 'prisma contract emit --config programs/prisma.config.ts --output-path generated/contract',
    nodes: POSTGRES,
  },
  {
    program: 'prisma-client',
    name: '@prisma/client',
    use: 'a transaction, with `@prisma/adapter-pg`',
    generator: 'prisma7 generate --schema programs/schema.prisma',
    nodes: POSTGRES,
  },
  { program: 'drizzle-orm', use: 'a transaction, with `pg`', nodes: POSTGRES },
  { program: 'typeorm', use: 'a transaction on an entity with decorators', nodes: POSTGRES },
  { program: 'graphile-worker', use: 'its migrations, and jobs of a `taskList`', nodes: POSTGRES },
  { program: 'bullmq', use: 'a queue and a worker', nodes: REDIS },
  { program: 'kafkajs', use: 'a producer', nodes: MODEL },
  { program: 'amqplib', use: 'a publisher', nodes: MODEL },
  { program: 'mongodb', use: 'a query', nodes: MODEL },
  { program: 'mysql2', use: 'a query', nodes: MODEL },
  { program: 'grpc', name: '@grpc/grpc-js', use: 'a unary call', nodes: MODEL },
];

/** A package runs if every operation returns the right text, and a second run has the same digest. */
function resultOf({ program, files, nodes }) {
  const file = `generated/${program}.yaml`;
  const web = { code: `../programs/${program}.ts`, files };
  const app = {
    target: 'web',
    driver: '../programs/driver.ts',
    arrivals: 'constant(1/s)',
    until: '3.5s',
    timeout: '3s',
    operations: { read: '100%' },
  };
  writeFileSync(file, JSON.stringify({ duration: '7s', nodes: { web, ...nodes }, clients: { app } }));
  const { scenario, models } = loadScenario(file);
  const lines = [];
  const journal = { from: 0, to: 0, add() {}, log: ({ text }) => lines.push(text) };
  const { stopped, violations, clients, digest } = simulate(scenario, models, { seed: '1', journal }).record;
  writeFileSync(`generated/${program}.log`, [...lines, stopped].join('\n'));
  if (stopped && violations.length === 0) return `INCONCLUSIVE: ${stopped.replace(/ \(at .*/, '')}`;
  const outcomes = new Set(clients[0].operations.map(({ outcome }) => outcome));
  if (violations.length > 0 || [...outcomes].join() !== 'ok') return `FAIL: see generated/${program}.log`;
  return simulate(scenario, models, { seed: '1' }).record.digest === digest
    ? 'runs'
    : 'FAIL: two runs differ';
}

/** Runs a command of Prisma without telemetry. Prisma 7 needs no schema engine here, but downloads one unless it has a path. */
function generate(line) {
  const [command, ...args] = line.split(' ');
  const offline = {
    PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
    CHECKPOINT_DISABLE: '1',
    DO_NOT_TRACK: '1',
  };
  execFileSync(`node_modules/.bin/${command}`, args, { env: { ...process.env, ...offline }, stdio: 'pipe' });
}

process.chdir(fileURLToPath(new URL('.', import.meta.url)));
mkdirSync('generated', { recursive: true });
const { values, positionals } = parseArgs({
  options: { write: { type: 'boolean' } },
  allowPositionals: true,
});
const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
let table = HEAD;
for (const each of CASES) {
  const { program, name = program, use, generator } = each;
  if (positionals.length > 0 && !positionals.includes(program)) continue;
  if (generator) generate(generator);
  const row = `| ${name} ${dependencies[name]} | ${use} | ${resultOf(each)} |\n`;
  process.stdout.write(row);
  table += row;
}
if (table.includes('FAIL')) process.exitCode = 1;
else if (positionals.length === 0) {
  const guide = readFileSync(GUIDE, 'utf8');
  const [before, after] = guide.split(HEAD);
  const updated = before + table + after.replace(/^(\|.*\n)*/, '');
  if (values.write) writeFileSync(GUIDE, updated);
  else if (updated !== guide) throw new Error('The table in the guide differs. Update it with --write.');
}
