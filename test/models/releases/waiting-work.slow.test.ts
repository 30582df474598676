/** Alerts and gates on the lag and the backlog, and gates that require a minimum of requests. */
import { expect, test } from 'vitest';
import { expectProblemAt } from '../../support/problem.js';
import { apiOf, monitoringOf, released, rolloutOf, usersOf } from './released.js';

const WORK = { operations: 'wait 100ms' };
const LOG = {
  source: { model: 'streaming/log', params: { partitions: 2 } },
  api: { model: 'streaming/consumer', count: 2, params: { log: 'source', ...WORK } },
};
const QUEUE = {
  source: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 1 } },
  api: { model: 'service', count: 2, params: WORK },
};
const TOPIC = {
  source: { model: 'messaging/queue', params: { subscribers: ['api', 'audit'] } },
  api: QUEUE.api,
  audit: QUEUE.api,
};
const OUTBOX = {
  source: { model: 'database', params: { outbox: 'poll', upstream: 'api' } },
  api: QUEUE.api,
};

const fileOf = (nodes: { source: { model: string } }, more: object) => ({
  duration: '150s',
  nodes: { ...nodes, ...more },
  clients: {
    users: usersOf('constant(2/s)', {
      target: 'source',
      balance: undefined,
      keys: 'uniform(1000)',
      operations: { [nodes.source.model === 'database' ? 'write' : 'publish']: '100%' },
    }),
  },
});
const alerting = (nodes: { source: { model: string } }, page: object) =>
  fileOf(nodes, { prom: monitoringOf({ targets: Object.keys(nodes), alerts: { page } }) });

// The consumers crash at 20 s. The lag then grows by 1 s and the backlog by 2 in each second. Scrapes are at the
// multiples of 15 s, and each evaluation is 5 s later.
test.each([
  ['log', { when: 'lag(api) > 30s' }, [65], LOG],
  ['log', { when: 'backlog(api) > 100' }, [80], LOG],
  ['log', { when: 'lag(api) > 30s', for: '30s' }, [95], LOG],
  // At 80 s, the scrapes in the window show 10, 25, 40 and 55 s.
  ['log', { when: 'lag(api) > 30s', window: '1min' }, [80], LOG],
  ['queue', { when: 'lag(api) > 30s' }, [65], QUEUE],
  ['queue', { when: 'backlog(source) > 100' }, [80], QUEUE],
  ['topic', { when: 'backlog(api) > 100' }, [80], TOPIC],
  ['topic', { when: 'backlog(audit) > 100' }, [], TOPIC],
  ['outbox', { when: 'backlog(source) > 100' }, [80], OUTBOX],
])('with the consumers of a %s down, %o pages at %o s', (_, page, times, nodes) => {
  const file = alerting(nodes, page);
  expect(released({ ...file, faults: [{ at: '20s', crash: 'api' }] }).alerts).toEqual(times);
  expect(released(file).alerts).toEqual([]);
});

const gated = (nodes: typeof LOG | typeof QUEUE, gate: string | readonly string[], v2: object = {}) =>
  fileOf(nodes, {
    api: { ...nodes.api, versions: { v2 } },
    prom: monitoringOf({ targets: ['api', 'source'] }),
    deploy: rolloutOf({ bake: '1min', monitoring: 'prom', gate }),
  });

test.each([
  ['lag < 20s', LOG],
  ['backlog < 40', LOG],
  ['lag < 20s', QUEUE],
  ['backlog(source) < 40', QUEUE],
])('the gate %s stops consumers that cannot keep up (case %#)', (gate, nodes) => {
  // Two consumers then process 0.4 of the 2 messages that arrive in a second.
  const slow = { params: { operations: 'wait 5s' } };
  expect(released(gated(nodes, gate, slow)).measured('rolled-back')).toBe(1);
  expect(released(gated(nodes, gate)).events.at(-1)!.what).toBe('is complete');
});

test('the records of a consumer count towards the minimum of a gate', () => {
  const gate = ['error-rate < 1%', 'requests >= 50'];
  const last = (v2: object) =>
    released(gated(LOG, gate, v2)).events.find(({ what }) => /passes|fails/.test(what))!.what;
  expect([last({}), last({ errors: '20%' })]).toEqual(['passes', 'fails']);
});

/** The canary gets one request per second. Its bake time lasts from 11 s to 71 s, and it is first scraped at 15 s. */
function canary(gate: readonly string[], v2: object, more: object = {}) {
  const { events } = released({
    duration: '200s',
    nodes: {
      api: apiOf(2, { v2 }),
      prom: monitoringOf(),
      deploy: rolloutOf({
        strategy: 'canary',
        stages: '50%',
        bake: '1min',
        monitoring: 'prom',
        gate,
        ...more,
      }),
    },
    clients: { users: usersOf('constant(2/s)') },
  });
  const { what, at, detail } = events.find(({ what }) => ['passes', 'fails', 'stalls'].includes(what))!;
  return { what, at, detail };
}

test.each([
  // The gate sees the 45 responses up to the scrape at 60 s, and 15 more at each retry.
  ['requests >= 45', {}, {}, { what: 'passes', at: 71 }],
  ['requests > 45', {}, {}, { what: 'passes', at: 86 }],
  ['requests >= 90', {}, {}, { what: 'passes', at: 116 }],
  ['requests >= 90', { errors: '50%' }, {}, { what: 'fails', at: 116 }],
  // No single interval has 90 responses, so the window must grow.
  ['requests >= 90', {}, { gateInterval: '30s' }, { what: 'passes', at: 116 }],
  [
    'requests >= 500',
    {},
    { progressDeadline: '50s' },
    { what: 'stalls', at: 121, detail: 'requests 90, minimum 500' },
  ],
])('a gate with %s waits for that many responses (case %#)', (minimum, v2, more, expected) => {
  expect(canary(['error-rate < 1%', minimum], v2, more)).toMatchObject(expected);
});

test.each([
  [alerting(LOG, { when: 'lag(source) > 1s' }), 'lag(source)', /a group that has a lag/],
  [alerting(LOG, { when: 'backlog(api) > 1s' }), 'backlog', /a whole number/],
  [alerting(LOG, { when: 'lag(api.v1) > 1s' }), 'lag', /without a version/],
  [
    alerting({ source: { model: 'database' } }, { when: 'backlog(source) > 1' }),
    'backlog',
    /a group that has a backlog/,
  ],
  [gated(LOG, 'lag < 2 x baseline'), 'lag', /a fixed threshold/],
  [gated(LOG, 'error-rate(source) < 1%'), 'error-rate', /without a group/],
  [gated(LOG, 'requests >= 0'), 'requests', /at least 1/],
])('error %#', (file, at, expected) => expectProblemAt(JSON.stringify(file), at, expected));
