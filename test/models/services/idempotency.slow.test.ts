/** A service that honours idempotency keys. */
import { expect, test } from 'vitest';
import { honouredKeys } from '../../../models/messaging/plugin/proposals.js';
import { assumedIn } from '../../../src/experiment/explain/assumed-values.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings, scenarioOf, textOf } from '../../support/small-scenario.js';

const FILE = 'messaging/idempotency-key.yaml';
const TTL = 'nodes.mail.params.idempotencyKeyTtl';
const SLOW = { faults: '[]', 'nodes.jobs.params.visibilityTimeout': '70ms', 'nodes.worker.count': '2' };

const verdictOf = (settings: Settings, node = '') =>
  evaluated(textOf(FILE).replace('clients:', `  ${node}\nclients:`), settings).verdicts[0];

const FRONT = { 'nodes.worker.params.operations': '[ call front.send, call db.write ]' };

test.each<[string, Settings, string?]>([
  ['after a later step has failed', {}],
  ['at another node', { 'nodes.mail.count': '3' }],
  [
    'while the first call is in progress',
    { ...SLOW, 'nodes.worker.params.operations': '[ call mail.send ]' },
  ],
  ['behind a balancer', FRONT, 'front: { model: load-balancer, params: { upstream: mail } }'],
  ['behind a service', FRONT, 'front: { model: service, params: { operations: [ call mail ] } }'],
])('a redelivery %s has no second effect only if keys are stored', (_, settings, node) => {
  expect(verdictOf(settings, node)).toBe('pass');
  expect(verdictOf({ ...settings, [TTL]: 'none' }, node)).toBe('fail');
});

test.each<[string, Settings]>([
  ['the caller sends no key', { 'nodes.worker.calls.mail.idempotencyKeys': 'false' }],
  ['the key expires first', { [TTL]: '1s', 'nodes.jobs.params.backoff': '2s' }],
  ['the service fails after its own call', { [TTL]: 'none', 'nodes.worker.params.idempotencyKeyTtl': '1h' }],
])('a message has two effects if %s', (_, settings) => {
  expect(verdictOf(settings)).toBe('fail');
});

test('a crash frees the keys that were in progress', () => {
  const crash = {
    faults: '[ { at: 10050ms, crash: mail/1 }, { at: 10050ms, for: 1s, crash: mail/2 } ]',
    'nodes.mail.count': '2',
  };
  const retried = { 'nodes.jobs.params.maxDeliveries': 'unlimited', 'nodes.jobs.params.backoff': '100ms' };
  expect(verdictOf({ ...crash, ...retried, expect: '[ lag(worker) < 5s ]' })).toBe('pass');
});

test('a record that is processed again after an aborted transaction has the same key', () => {
  const text = textOf('streaming/side-effect.yaml');
  expect(evaluated(text).verdicts).toEqual(['pass', 'fail']);
  expect(evaluated(text, { 'nodes.cards.params.idempotencyKeyTtl': '1h' }).verdicts).toEqual([
    'pass',
    'pass',
  ]);
});

test('the default is named only if a key took effect twice', () => {
  const assumedWith = (settings: Settings) => {
    const scenario = scenarioOf(FILE, { [TTL]: 'null', ...settings });
    const { assumed = [] } = assumedIn(scenario, [runOne(scenario, models, '1').summary]);
    return assumed.map(({ setting }) => setting).filter((setting) => setting.endsWith('Ttl'));
  };
  expect(assumedWith({})).toEqual([TTL]);
  expect(assumedWith({ faults: '[]' })).toEqual([]);
});

test('keys are proposed for the provider, unless it has them', () => {
  expect(honouredKeys(scenarioOf(FILE, { [TTL]: 'none', 'nodes.db.params.inbox': 'false' }))).toMatchObject([
    { set: { [TTL]: '24h' } },
    { set: { [TTL]: '24h', 'nodes.db.params.inbox': 'true' } },
  ]);
  expect(honouredKeys(scenarioOf(FILE, {}))).toEqual([]);
});
