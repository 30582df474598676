/** Reproduces measurements of 3-node RabbitMQ 3.10.8 and NATS 2.9.10 clusters in which one node is partitioned and rejoins. */

import { describe, expect, test } from 'vitest';
import { fateOf, firstOk } from '../../../../src/analysis/history/deliveries.js';
import { type Experiment, experiment, flowsOf } from './rig.js';

const cut = (node: number, seconds: number) => [
  { at: '5s', for: `${seconds}s`, partition: `isolate(q/${node})` },
];
const worker = { prefetch: 20, takes: 0.01 };
const between = (low: number, high: number) => (value: number) => value >= low && value <= high;

/** 10 messages a second, from a publisher at each node. */
function cluster(given: Partial<Experiment>, seed?: string) {
  const publish = [{ at: 1, count: 380, every: 0.1, clients: 3, balance: 'pinned', timeout: '500ms' }];
  const { record, events } = experiment(
    { count: 3, publish, consumers: { x: worker, y: worker, z: worker }, lasts: 60, ...given },
    seed,
  );
  const { messages } = flowsOf(record)[0]!;
  const confirms = events('confirmed')
    .map(({ responded_s }) => responded_s!)
    .sort((a, b) => a - b);
  const gaps = confirms.slice(1).map((at, i) => at - confirms[i]!);
  const outage = Math.max(...gaps);
  return {
    outage,
    outageFrom: confirms[gaps.indexOf(outage)]!,
    lost: messages.filter((each) => firstOk(each.publishes) && fateOf(each) === 'missing'),
    unconfirmed: events('unconfirmed').map(({ time_s }) => time_s),
    held: events('left').length,
    flagged: events('delivered').filter(({ redelivered }) => redelivered).length,
    phantoms: messages.filter(({ publishes, held }) => held && !firstOk(publishes)).length,
    repeated: messages.flatMap(({ deliveries }) => deliveries.slice(1)),
    lastConfirmers: new Set(messages.slice(-9).map(({ publishes }) => firstOk(publishes)?.to)),
  };
}

describe('mirrored classic queue', () => {
  const split = (partitionHandling: string, more = {}) =>
    cluster({
      like: 'rabbitmq@3.10',
      params: { partitionHandling, nodeTimeout: '10s' },
      faults: cut(1, 20),
      ...more,
    });

  test('ignore: both sides serve after the tick time, and stay split', () => {
    const { outage, lost, lastConfirmers } = split('ignore');
    expect([lost, lastConfirmers.size]).toEqual([[], 2]);
    expect(outage).toSatisfy(between(10, 12.5));
  });

  test('pause-minority loses nothing; autoheal loses all that the smaller side confirmed', () => {
    const paused = split('pause-minority', { consumers: {} });
    expect([paused.lost, paused.lastConfirmers.size]).toEqual([[], 1]);
    expect(paused.outage).toSatisfy(between(10, 12.5));
    const { lost } = split('autoheal', { consumers: {} });
    expect(lost.length).toBeGreaterThan(50);
    expect(new Set(lost.map(({ publishes }) => firstOk(publishes)!.to))).toEqual(new Set(['q/1']));
  });

  test('a killed primary causes an outage of under a second, and an undetected partition causes one for its whole duration', () => {
    const killed = split('pause-minority', { faults: [{ at: '5s', for: '10s', crash: 'q/1' }] });
    expect([killed.lost, killed.outage < 1]).toEqual([[], true]);
    const unnoticed = cluster({ like: 'rabbitmq@3.10', faults: cut(1, 12) });
    expect([unnoticed.lost, unnoticed.repeated]).toEqual([[], []]);
    expect(unnoticed.outage).toSatisfy(between(12, 13.6));
  });
});

describe('quorum queue', () => {
  const on = (params: object, faults: object[] = cut(1, 20)) =>
    cluster({ like: 'rabbitmq-quorum@3.10', params: { nodeTimeout: '10s', ...params }, faults });
  const unflagged = ({ repeated }: ReturnType<typeof on>) =>
    repeated.filter(({ redelivered }) => !redelivered).length;

  test('a rejoining node delivers old messages without the redelivered flag, up to the prefetch limit', () => {
    const leaderCut = on({});
    expect(leaderCut.lost).toEqual([]);
    expect(leaderCut.outage).toSatisfy(between(5, 10));
    expect(unflagged(leaderCut)).toSatisfy(between(1, 20));
    expect(unflagged(on({}, [{ at: '5s', for: '20s', pause: 'q/2' }]))).toSatisfy(between(16, 20));
  });

  test('no unflagged duplicates occur with pause-minority, or if the partition ends within the tick time', () => {
    expect(unflagged(on({ partitionHandling: 'pause-minority' }))).toBe(0);
    expect(on({ nodeTimeout: '60s' }, cut(1, 12)).repeated).toEqual([]);
  });

  test.each([100, 2000])(
    'a snapshot every %d entries adds no duplicates and holds nothing back',
    (snapshotEvery) => {
      const { repeated, lost, held, flagged } = cluster({
        like: 'rabbitmq-quorum@3.10',
        params: { snapshotEvery },
        faults: cut(1, 20),
        publish: [{ at: 15, count: 1500, every: 0.01, clients: 3, timeout: '500ms' }],
      });
      expect([repeated, lost, held, flagged]).toEqual([[], [], 0, 0]);
    },
  );

  test('publishers at the partitioned node get no confirms after it heals, if the node detected the partition', () => {
    const missesConfirms = (params: object) => on(params).unconfirmed.some((at) => at > 35);
    expect([{}, { nodeTimeout: '60s' }, { defect: 'none' }].map(missesConfirms)).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe('NATS stream', () => {
  const like = 'nats-jetstream';

  test('the outage begins when a partitioned follower rejoins', () => {
    const { outage, outageFrom } = cluster({ like, faults: cut(2, 12) });
    expect(outageFrom).toBeGreaterThan(17);
    expect(outage).toSatisfy(between(4, 12));
    expect(cluster({ like, params: { preVote: true }, faults: cut(2, 12) }).outage).toBeLessThan(1);
  });

  test('a partitioned leader that is re-elected replaces confirmed messages with unconfirmed ones', () => {
    const faults = [...cut(1, 12), { at: '50s', request: 'q/1', f: 'take-lead' }];
    const { lost, phantoms } = cluster({ like, faults, consumers: {} });
    expect(lost.length).toBeGreaterThan(0);
    expect(phantoms).toBe(lost.length);
    expect(cluster({ like, faults, consumers: {}, params: { defect: 'none' } }).lost).toEqual([]);
  });

  test('the original delivery arrives after the redelivery, without the redelivered flag', () => {
    const { repeated, lost } = cluster({ like, params: { visibilityTimeout: '5s' }, faults: cut(2, 12) });
    expect(lost).toEqual([]);
    expect(new Set(repeated.filter(({ redelivered }) => !redelivered).map(({ to }) => to))).toEqual(
      new Set(['y/1']),
    );
  });
});
