/** Clients with a `schedule` send exactly the listed operations. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { printScenario } from '../../../src/scenario/print.js';
import { durable } from '../../host/testing/register.js';

const models = new Map([['./register.js', durable]]);
const parse = (text: string) => parseScenario(text, { file: 'a.yaml', models });
const textWith = (clients: string) => `
duration: 1s
nodes: { store: { model: ./register.js, count: 3 } }
clients: { app: { count: 2, target: store, ${clients} } }
`;

const read = parse(
  textWith(`schedule: [
    { at: 30ms, client: 2, f: read, key: 4, to: store/2 },
    { at: 10ms, f: write, key: 4, value: 7, to: store/2 },
    { at: 50ms, f: read, key: 4, to: store/3 } ]`),
);
if (!read.ok) throw new Error(JSON.stringify(read.problems));
const { scenario } = read;

test('each operation goes from its client to its node at its time', () => {
  const { record, trace, nodes } = simulate(scenario, models, { seed: '1', trace: { from: 0, to: 1e9 } });
  const names = nodes.map(({ name }) => name);
  const requests = trace!.messages.filter(({ message }) => message.kind === 'request');
  expect(requests.map(({ sentAt, from, to }) => [sentAt, names[from], names[to]])).toEqual([
    [10e6, 'app/1', 'store/2'],
    [30e6, 'app/2', 'store/2'],
    [50e6, 'app/1', 'store/3'],
  ]);
  expect(record.clients[0]!.operations.map(({ output }) => output)).toEqual([7, 7, null]);
});

test('retries go to the listed nodes', () => {
  const clients =
    'timeout: 1ms, attempts: 3, schedule: [{ at: 0s, f: read, to: [store/3, store/3, store/2] }]';
  const retried = parse(textWith(clients));
  if (!retried.ok) throw new Error(JSON.stringify(retried.problems));
  const { trace, nodes } = simulate(retried.scenario, models, { seed: '1', trace: { from: 0, to: 1e9 } });
  const names = nodes.map(({ name }) => name);
  const requests = trace!.messages.filter(({ message }) => message.kind === 'request');
  expect(requests.map(({ to }) => names[to])).toEqual(['store/3', 'store/3', 'store/2']);
});

test('a schedule is printed with one operation per line, and read back', () => {
  const text = printScenario(scenario, models);
  expect(text).toContain('      - { at: 10ms, client: 1, f: write, key: 4, value: 7, to: store/2 }\n');
  expect(parse(text)).toMatchObject({ scenario: { clients: scenario.clients } });
});

test.each([
  ['schedule: []', 'a list of operations'],
  ['schedule: [{ at: 1s, f: read }]', 'a time before the end of the run'],
  ['schedule: [{ at: 0s, f: read, client: 3 }]', 'the number of a client, at most 2'],
  ['schedule: [{ at: 0s, f: read, to: store/4 }]', 'nodes of store, such as store/1'],
  ['schedule: [{ at: 0s, f: read }], arrivals: poisson(1/s)', 'either schedule or arrivals'],
])('%s is rejected', (clients, expected) => {
  expect(parse(textWith(clients))).toMatchObject({ ok: false, problems: [{ expected }] });
});
