/** Tests that each store supports exactly the operations that it declares. */
import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { parseScenario } from '../../src/host/builtin.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));
/**
 * Controllers, stream processors and lock services are no stores, and only programs can use a real server.
 * Only a gateway can send the operation of a limiter's store; see `traffic/`.
 */
const stores = builtinModels.flatMap(({ name, operations }) =>
  operations === undefined ||
  'throttle' in operations ||
  /^(scaling|releases|streaming)\/|\/(locks|postgres-server)$/.test(name)
    ? []
    : [name],
);

/** Object types, for stores that hold one configurable type per run. */
const OBJECTS: Readonly<Record<string, readonly string[]>> = {
  'replication/multi-leader': ['register', 'counter', 'set', 'list-append'],
};

/** Plain clients cannot send these; see `transactions/`. */
const OF_TRANSACTIONS = ['txn', 'begin', 'execute', 'commit', 'rollback'];

/** Whether a store serves any request in a workload of only this operation. */
function does(model: string, f: string, object?: string): boolean {
  const params = object === undefined ? '' : `params: { object: ${object} }`;
  const text = `
duration: 2s
nodes: { db: { model: ${model}, count: ${Math.min(3, models.get(model)!.countMax ?? 3)}, ${params} } }
clients: { app: { target: db, arrivals: poisson(50/s), operations: { read: 100% }, attempts: 3 } }`;
  const parsed = parseScenario(text, { file: 'x', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const clients = parsed.scenario.clients.map((group) => ({ ...group, operations: [{ f, weight: 1 }] }));
  const { record } = simulate({ ...parsed.scenario, clients }, models, { seed: '1' });
  return record.clients[0]!.operations.some(({ outcome, no }) => outcome === 'ok' || no === true);
}

test('there are stores', () => {
  expect(stores.length).toBeGreaterThan(4);
});

test.each(stores)('%s supports exactly its declared operations', (name) => {
  const all = Object.keys(models.get(name)!.operations!);
  const objects = OBJECTS[name] ?? [undefined];
  const known = [
    'read',
    'write',
    'cas',
    'append',
    'delete',
    'add',
    'inc',
    'dec',
    'remove',
    'insert',
    'contains',
  ];
  const done = [...known, 'order'].filter((f) => objects.some((object) => does(name, f, object)));
  expect(new Set(done)).toEqual(new Set(all.filter((f) => !OF_TRANSACTIONS.includes(f))));
});
