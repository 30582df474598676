/** Experiments on the queue `q` as ordinary scenarios; dead letters may go to `dead`. Times are in seconds. */

import { deliveryLog, rangesOf } from '../../../../models/messaging/plugin/delivery-log.js';
import { deliveries } from '../../../../models/messaging/plugin/observer.js';
import { type Observed, resultOf } from '../../../../src/analysis/observed.js';
import { run } from '../../../sim/calls/running.js';

const STEPS = {
  ack: [],
  hold: ['wait 10h'],
  fail: ['fail'],
  'fail-once': [{ 'if first delivery': ['fail'] }],
  reject: ['respond no'],
  crash: ['crash for 100ms'],
};

/** One node with one thread. */
export interface Consumer {
  readonly from?: number;
  readonly until?: number;
  /** Default unlimited. */
  readonly prefetch?: number;
  readonly takes?: number;
  readonly does?: keyof typeof STEPS;
}

export interface Experiment {
  readonly like?: string;
  readonly params?: object;
  readonly count?: number;
  /** Batches of publishes. `clients` is the number of clients, and other fields are passed to the client group. */
  readonly publish: readonly {
    at: number;
    count: number;
    every?: number;
    f?: string;
    [field: string]: unknown;
  }[];
  readonly consumers?: Readonly<Record<string, Consumer>>;
  readonly nodes?: object;
  readonly faults?: readonly object[];
  readonly lasts?: number;
}

const time = (seconds: number) => `${Math.round(seconds * 1e6)}us`;

export function experiment(given: Experiment, seed = '1') {
  const { like = 'none', params, count = 1, publish, nodes, faults = [], lasts = 4 } = given;
  const consumers = Object.entries(given.consumers ?? {});
  const seats = {
    consumers: consumers.map(([name]) => name),
    prefetchByGroup: consumers.map(([, { prefetch = 0 }]) => prefetch),
  };
  const services = consumers.map(([name, { takes = 0, does = 'ack' }]) => [
    name,
    { model: 'service', params: { threads: 1, operations: [`wait ${time(takes)}`, ...STEPS[does]] } },
  ]);
  const clients = publish.map(
    ({ at, count: length, every = 0, clients: count, f = 'publish', ...more }, i) => {
      const times = Array.from({ length }, (_, n) => time(at + n * every));
      return [
        `app${i}`,
        { count, target: 'q', arrivals: `trace([${times}])`, operations: { [f]: '100%' }, ...more },
      ];
    },
  );
  const lives = consumers.flatMap(([crash, { from, until }]) => [
    ...(from === undefined ? [] : [{ at: '0s', for: time(from), crash }]),
    ...(until === undefined ? [] : [{ at: time(until), crash }]),
  ]);
  const scenario = {
    name: 'experiment',
    duration: time(lasts),
    nodes: {
      q: { model: 'messaging/queue', count, params: { like, ...seats, ...params } },
      dead: { model: 'messaging/queue' },
      ...Object.fromEntries(services),
      ...nodes,
    },
    clients: Object.fromEntries(clients),
    faults: [...lives, ...faults],
    report: ['deliveries'],
  };
  const record = run(JSON.stringify(scenario), {}, seed);
  const log = deliveryLog(flowsOf(record), lasts * 1e9);
  /** Selects the events of a consumer, the events of the queue `dead`, or the events of one kind at `q`. */
  const events = (of: string) =>
    log.filter(
      ({ queue, event, node }) =>
        node === `${of}/1` || (queue === 'q' && event === of) || (queue === of && event === 'confirmed'),
    );
  return {
    record,
    events,
    order: (of = 'delivered') => rangesOf(events(of)),
    /** Rounded to 0.1 s. */
    times: (of = 'delivered') => events(of).map(({ time_s }) => Math.round(10 * time_s) / 10),
  };
}

/** The given number of messages at one instant. */
export const burst = (count: number, at = 0.1) => [{ at, count }];

/** The messages of each subscription. */
export const flowsOf = (record: Observed) => resultOf(record, deliveries);
