/** The servers and weights of a balancer must fit the groups of the scenario. */

import { expect, test } from 'vitest';
import { leadership } from '../../../reports/charts/leadership.js';
import { fewerNodes } from '../../../src/experiment/hunt/candidates/nodes.js';
import { models, parsed } from '../../support/queues.js';
import { balance, every } from './rig.js';

const balanced = (params: string) =>
  parsed(`
nodes:
  lb: { model: traffic/load-balancer, params: { ${params} } }
  api: { model: service, count: 3 }
  spare: { model: service }
clients: { users: { target: lb, arrivals: constant(1/s) } }`);

test('each weight needs a server or a backup', () => {
  expect(() => balanced('upstream: api, weights: [1, 2, 3, 4]')).toThrow('at most 3 weights');
  expect(() => balanced('upstream: api, backup: spare, weights: [1, 2, 3, 4]')).not.toThrow();
});

test.each(['upstream: [api, lb]', 'upstream: api, backup: lb', 'upstream: api, local: lb'])(
  '%s is rejected',
  (params) => {
    expect(() => balanced(params)).toThrow('other than the load balancer itself');
  },
);

test('the chart of servers in rotation does not mention leaders', () => {
  expect(`${leadership.title} ${leadership.question}`).not.toMatch(/leader|term/i);
});

test('shrinking keeps a server for each weight', () => {
  const steps = [...fewerNodes(balanced('upstream: api, weights: [1, 2]'), models)].map(({ what }) => what);
  expect(steps.filter((what) => what.startsWith('api'))).toEqual(['api: 2 nodes, not 3']);
});

test('with hashBy: client, all keys of a client go to one server', () => {
  const requests = every(0.1, 12).map((each, key) => ({ ...each, key }));
  const servers = (hashBy: string) =>
    new Set(balance(`balance: hash, hashBy: ${hashBy}`, requests).order).size;
  expect([servers('client'), servers('key')]).toEqual([1, 3]);
});
