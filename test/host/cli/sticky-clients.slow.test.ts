/** `run` and `size` say so if a bound fails while sticky clients leave nodes unused. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { stickyWarnings } from '../../../src/experiment/explain/sticky-clients.js';
import { parsed } from '../../support/evaluated.js';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-sticky-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = foretellIn(folder);

const system = (node: string, client = '') => `
duration: 6s
runs: 1
nodes:
  gpu: { count: 4, ${node} }
clients:
  users: { target: gpu, arrivals: poisson(200/s), operations: { read: 100% }, ${client} }
expect: [ p99(users) < 250ms ]
`;
const THREADS = 'model: service, params: { threads: 1, operations: [ wait 10ms ] }';
const BATCH = 'model: service, params: { operations: [ batch(size=4): [ wait 20ms + 5ms per item ] ] }';
const REMEDY = 'clients.users.balance=round-robin';

test.each([THREADS, BATCH])('run and size name the remedy for %s', (node) => {
  writeFileSync(join(folder, 'a.yaml'), system(node));
  const output = (...args: string[]) => foretell(...args, 'a.yaml', '--jobs', '1').stdout;
  expect(output('run')).toContain(REMEDY);
  expect(output('size', '--vary', 'nodes.gpu.count=1..4')).toContain(REMEDY);
  expect(output('run', '--set', REMEDY)).toMatch(/^PASS/);
  expect(output('run', '--set', 'clients.users.arrivals=poisson(20/s)')).not.toContain('sticky');
});

test.each([
  [THREADS, 'count: 3', 1],
  [THREADS, 'count: 4', 0],
  [THREADS, 'balance: random', 0],
  [THREADS, 'count: 4 }\n  lone: { target: gpu, arrivals: poisson(9/s), operations: { read: 100% }', 1],
  [THREADS, 'count: 4 }\n  once: { target: gpu, arrivals: "trace([2s])", operations: { read: 100% }', 0],
  ['model: consensus/raft', '', 0],
])('%s with the clients "%s" gets %i warnings', (node, client, warnings) => {
  const read = parsed(system(node, client));
  expect(read.ok && stickyWarnings(read.scenario).length).toBe(warnings);
});
