/** The sharing of bandwidth, against closed forms. */
import { expect, test } from 'vitest';
import { createKernel } from '../../../../src/kernel/kernel.js';
import { createReferenceQueue } from '../../../../src/kernel/queue/reference.js';
import { createStreams } from '../../../../src/kernel/random.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { Channel, Flows, Inlet } from '../../../../src/sim/world/wire/flows.js';

const nothing = () => undefined;
const meter = {
  offered: nothing,
  completed: nothing,
  rejected: nothing,
  queued: nothing,
  spent: nothing,
  inUse: nothing,
  held: nothing,
};

interface Sent {
  readonly over: readonly number[];
  readonly bytes: number;
  readonly at?: number;
  readonly count?: number;
}

/** The seconds that each transfer takes. */
function timesOf(capacities: readonly number[], transfers: readonly Sent[]): number[] {
  const kernel = createKernel({ queue: createReferenceQueue() });
  const flows = new Flows(kernel);
  const inlets = capacities.map((capacity, i) => new Inlet(i, new Channel(capacity), meter));
  const times = transfers.map(() => Number.NaN);
  for (const [i, { over, bytes, at = 0, count = 1 }] of transfers.entries()) {
    kernel.run(Math.round(at * SECOND));
    const done = () => {
      times[i] = kernel.now / SECOND - at;
    };
    flows.start(
      flows.add(
        over.map((each) => inlets[each]!),
        bytes,
        count,
        done,
      ),
    );
  }
  kernel.run(1e6 * SECOND);
  return times;
}

test('a small transfer overtakes a large one', () =>
  expect(
    timesOf(
      [10],
      [
        { over: [0], bytes: 100 },
        { over: [0], bytes: 5, at: 1 },
      ],
    ),
  ).toEqual([10.5, 1]));

test('a transfer takes the share that another cannot use', () =>
  expect(
    timesOf(
      [10, 2],
      [
        { over: [0, 1], bytes: 20 },
        { over: [0], bytes: 40 },
      ],
    ),
  ).toEqual([10, 5]));

test('each copy has a share of its own', () =>
  expect(
    timesOf(
      [10],
      [
        { over: [0], bytes: 10, count: 4 },
        { over: [0], bytes: 2 },
      ],
    ),
  ).toEqual([4.2, 1]));

// Kleinrock, Queueing Systems, vol. 2, §4.4.
test('in M/G/1 processor sharing, a transfer of x seconds takes x / (1 - load) on average', () => {
  const uniform = createStreams('1').named('arrivals');
  const load = 0.6;
  let at = 0;
  const transfers = Array.from({ length: 60_000 }, () => {
    at -= (Math.log(1 - uniform()) * 0.251) / load;
    return { over: [0], at, bytes: uniform() < 0.5 ? 2 : 500 };
  });
  const times = timesOf([1000], transfers);
  for (const size of [2, 500]) {
    const own = times.filter((_, i) => transfers[i]!.bytes === size);
    const mean = own.reduce((a, b) => a + b) / own.length;
    expect((mean * (1 - load) * 1000) / size).toBeCloseTo(1, 1);
  }
});
