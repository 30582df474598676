/** A run records each use of the facts that the built-in models declare, and their ends can be simulated. */
import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { useOfFact } from '../../src/experiment/run/fact-use.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { ParamSpec } from '../../src/model/params.js';
import { factText, isFact, withFactValues } from '../../src/scenario/defaults/facts.js';
import type { Scenario } from '../../src/scenario/scenario.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

const LOAD = 'arrivals: poisson(100/s), keys: uniform(5), history: false';
const clientsOf = (target: string, more = ''): string =>
  `clients: { app: { target: ${target}, ${LOAD}, ${more} } }`;
const alone = (model: string, keys = '', client = ''): string =>
  `nodes: { it: { model: ${model}, ${keys} } }\n${clientsOf('it', client)}`;
const readerOfLog = (model: string): string =>
  `nodes: { log: { model: streaming/log, count: 3 }, it: { model: ${model}, params: { upstream: log } } }\n${clientsOf('log')}`;

/** Systems in which the group `it` uses all facts of its model. */
const SYSTEMS: Record<string, string> = {
  'partitioning/sharded-store': alone('partitioning/sharded-store', 'count: 3, params: { replicas: 2 }'),
  'partitioning/shard': alone('partitioning/shard', 'params: { cacheKeys: 10 }'),
  'traffic/limiter-store': `nodes:
  it: { model: traffic/limiter-store }
  api: { model: service }
  gate: { model: traffic/gateway, params: { upstream: api, limit: 1000, limiterStore: it } }
${clientsOf('gate')}`,
  'streaming/log': alone('streaming/log', 'count: 3'),
  'streaming/projection': readerOfLog('streaming/projection'),
  'streaming/processor': readerOfLog('streaming/processor'),
  'caching/cache': `nodes: { db: { model: database }, it: { model: caching/cache, params: { upstream: db } } }\n${clientsOf('it')}`,
  'streaming/consumer': `nodes: { log: { model: streaming/log }, it: { model: streaming/consumer, params: { log: log } } }\n${clientsOf('log')}`,
  'caching/service': `nodes: { db: { model: database }, it: { model: caching/service, params: { upstream: db } } }\n${clientsOf('it')}`,
  'caching/http-origin': alone('caching/http-origin'),
  database: alone('database', 'count: 3'),
  'databases/pooler': `nodes: { db: { model: database }, it: { model: databases/pooler, params: { upstream: db } } }\n${clientsOf('it')}`,
  'transactions/ledger': alone('transactions/ledger', '', 'operations: { read: 100% }'),
  'transactions/stock': alone('transactions/stock', '', 'operations: { read: 100% }'),
  'transactions/task': alone('transactions/task', '', 'operations: { read: 100% }'),
  'transactions/store': alone('transactions/store', 'count: 3, params: { replicas: 3 }'),
  'messaging/read-model': `nodes:
  db: { model: database, params: { outbox: poll, upstream: it } }
  it: { model: messaging/read-model, params: { upstream: db } }
clients:
  app: { target: db, ${LOAD} }
  readers: { target: it, ${LOAD}, operations: { read: 100% } }`,
};

function scenarioOf(text: string): Scenario {
  const parsed = parseScenario(`duration: 2s\n${text}`, { file: 'facts.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const recordOf = (scenario: Scenario) => simulate(scenario, models, { seed: '1' }).record;

/** The cores have tests of their own. */
const recordedFactsOf = (params: object): string[] =>
  Object.entries<ParamSpec>({ ...params }).flatMap(([name, { fact }]) =>
    fact?.seenIn !== undefined && name !== 'cores' ? name : [],
  );

test.for(builtinModels.filter(({ params }) => recordedFactsOf(params).length > 0).map(({ name }) => name))(
  'a run records the use of the facts of %s',
  (name) => {
    const scenario = scenarioOf(SYSTEMS[name] ?? alone(name, 'count: 3'));
    const record = recordOf(scenario);
    const used = scenario
      .unstated!.filter(isFact)
      .filter(({ group, watch }) => group === 'it' && useOfFact(group, watch, record).load > 0)
      .map(({ path }) => path.at(-1));
    expect(used).toEqual(expect.arrayContaining(recordedFactsOf(models.get(name)!.params)));
  },
);

test('the cores of a machine limit the nodes on it at the low end of their range', () => {
  const scenario = scenarioOf(`nodes:
  pool: { model: scaling/machine }
  api: { model: service, lifecycle: { machines: pool }, params: { operations: [ compute 50ms ] } }
${clientsOf('api')}`);
  const fact = scenario.unstated!.filter(isFact).find(({ path }) => path[1] === 'allocatableCpu')!;
  const end = [fact, fact.watch.unfavourable] as const;
  expect([fact.text, factText(end, scenario)]).toEqual(['unlimited', '2']);
  expect(recordOf(withFactValues(scenario, [end])).digest).not.toBe(recordOf(scenario).digest);
});
