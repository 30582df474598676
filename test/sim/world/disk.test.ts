/** Disks: what survives a crash, the order in which syncs complete, and the effect of disk faults. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createStreams } from '../../../src/kernel/random.js';
import { createDisk, type DiskCondition, type NodeDisk } from '../../../src/sim/world/disk.js';
import { crash, start } from '../../../src/sim/world/lifecycle.js';
import { runDetailsOf } from '../../support/run-details.js';
import { at, type Ctx, constant, createWorld, MS, modelOf } from '../../support/world.js';

type Write =
  | { readonly kind: 'write'; readonly name: string; readonly value: number }
  | { readonly kind: 'append'; readonly name: string; readonly value: number }
  | { readonly kind: 'truncate' | 'discard'; readonly name: string; readonly value: number };

const name = fc.constantFrom('a', 'b');
const write: fc.Arbitrary<Write> = fc.oneof(
  fc.record({ kind: fc.constantFrom('write' as const, 'append' as const), name, value: fc.nat(99) }),
  fc.record({ kind: fc.constantFrom('truncate' as const, 'discard' as const), name, value: fc.nat(3) }),
);
const writes = fc.array(write, { maxLength: 20 });

function apply(disk: NodeDisk, { kind, name: n, value }: Write): void {
  if (kind === 'write') disk.write(n, value);
  else if (kind === 'append') disk.append(n, value);
  else if (kind === 'truncate') disk.truncate(n, value);
  else disk.discard(n, value);
}

/** Returns the value and the log that the disk holds under each name. */
const contentOf = (disk: NodeDisk) =>
  ['a', 'b'].map((n) => ({ value: disk.read(n), log: [...disk.log(n)] as unknown[] }));

function expectedContent(all: readonly Write[]) {
  return ['a', 'b'].map((n) => {
    let value: number | undefined;
    let log: number[] = [];
    for (const w of all.filter((each) => each.name === n)) {
      if (w.kind === 'write') value = w.value;
      else if (w.kind === 'append') log = [...log, w.value];
      else if (w.kind === 'truncate') log = log.slice(0, w.value);
      else log = log.slice(w.value);
    }
    return { value, log };
  });
}

const instantDisk = () => createDisk(() => 0);

/** Applies and syncs `synced`, applies `pending`, and then crashes the disk. */
function crashed(synced: readonly Write[], pending: readonly Write[], keep: number) {
  const disk = instantDisk();
  for (const w of synced) apply(disk, w);
  disk.completeSync(disk.writes());
  for (const w of pending) apply(disk, w);
  expect(contentOf(disk)).toEqual(expectedContent([...synced, ...pending])); // a node sees its own writes
  const { lost } = disk.crash(keep);
  return { content: contentOf(disk), lost, disk };
}

describe('a crash', () => {
  test('loses exactly what was not synced', async () => {
    await fc.assert(
      fc.property(writes, writes, (synced, pending) => {
        const { content, lost } = crashed(synced, pending, 0);
        expect(content).toEqual(expectedContent(synced));
        expect(lost).toBe(pending.length);
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  test('with torn writes keeps a prefix of the pending writes, in order', async () => {
    await fc.assert(
      fc.property(
        writes,
        writes,
        fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
        (synced, pending, keep) => {
          const { content, lost } = crashed(synced, pending, keep);
          expect(content).toEqual(expectedContent([...synced, ...pending.slice(0, pending.length - lost)]));
        },
      ),
      { numRuns: 300, seed: 1 },
    );
  });

  test('tears at every position with equal probability, including both ends', () => {
    const draw = createStreams('1').named('tear');
    const pending: Write[] = Array.from({ length: 3 }, (_, i) => ({ kind: 'append', name: 'a', value: i }));
    const counts = [0, 0, 0, 0];
    for (let i = 0; i < 400; i++) counts[crashed([], pending, draw()).lost]!++;
    // At a significance level of 1e-3, each count must be within 3.29 * sqrt(400 * 1/4 * 3/4) = 28.5 of 100.
    for (const count of counts) expect(Math.abs(count - 100)).toBeLessThan(28.5);
  });

  test('negative control: a disk that loses the oldest writes first is detected', () => {
    const reordered = fc.property(writes, (pending) => {
      const kept = pending.slice(1); // what a tear that drops the first write leaves
      const prefixes = pending.map((_, i) => expectedContent(pending.slice(0, i)));
      expect([...prefixes, expectedContent(pending)]).toContainEqual(expectedContent(kept));
    });
    expect(runDetailsOf(reordered, { seed: 1 }).failed).toBe(true);
  });

  test('leaves the disk consistent for later writes and crashes', async () => {
    await fc.assert(
      fc.property(writes, writes, writes, (first, second, third) => {
        const { disk } = crashed(first, second, 0);
        for (const w of third) apply(disk, w);
        disk.completeSync(disk.writes());
        disk.crash(0);
        expect(contentOf(disk)).toEqual(expectedContent([...first, ...third]));
      }),
      { numRuns: 200, seed: 1 },
    );
  });
});

describe('syncs', () => {
  test('complete in order, and each covers the writes before it', () => {
    const disk = createDisk(() => 10);
    disk.append('a', 1);
    const first = { at: disk.startSync(100), upTo: disk.writes() };
    disk.append('a', 2);
    const second = { at: disk.startSync(103), upTo: disk.writes() };
    disk.append('a', 3);
    expect([first.at, second.at, second.upTo - first.upTo]).toEqual([110, 120, 1]);
    disk.completeSync(first.upTo);
    expect(disk.pendingWrites()).toBe(2);
    disk.completeSync(second.upTo);
    disk.completeSync(first.upTo); // completing an older sync has no effect
    expect(disk.pendingWrites()).toBe(1);
    expect(disk.startSync(500)).toBe(510);
  });

  test('complete in order even where they take no time and ties are shuffled', () => {
    const world = createWorld({ shuffleTies: true });
    const completed: number[] = [];
    const model = modelOf({
      go(_s: unknown, _m: unknown, ctx: Ctx) {
        for (let n = 0; n < 30; n++) ctx.disk.sync({ kind: 'synced', n });
      },
      synced: (_s: unknown, { n }: { n: number }) => completed.push(n) > 0 && undefined,
    });
    world.addGroup({ name: 'db', count: 1, model });
    at(world, 0, () => world.send(0, 0, { kind: 'go' }));
    world.run(MS, 1000);
    expect(completed).toEqual(Array.from({ length: 30 }, (_, i) => i));
  });

  test('report completion with a message, and only the writes that they cover survive a crash', () => {
    const world = createWorld();
    const found: unknown[] = [];
    const model = modelOf(
      {
        go(_s: unknown, _m: unknown, ctx: Ctx) {
          ctx.disk.append('log', 'synced');
          ctx.disk.sync({ kind: 'synced' });
          ctx.disk.append('log', 'pending');
        },
        synced: (_s: unknown, _m: unknown, ctx: Ctx) =>
          void found.push(world.kernel.now, [...ctx.disk.log('log')]),
      },
      { init: (_d: unknown, ctx: Ctx) => ({ found: found.push([...ctx.disk.log('log')]) }) },
    );
    world.addGroup({ name: 'db', count: 1, model, disk: { sync: constant(5 * MS), onCrash: 'lose' } });
    at(world, 0, () => world.send(0, 0, { kind: 'go' }));
    at(world, 20 * MS, () => {
      crash(world, world.nodes[0]!, 0);
      start(world, world.nodes[0]!);
    });
    world.run(30 * MS, 100);
    expect(found).toEqual([[], 5 * MS, ['synced', 'pending'], ['synced']]);
  });

  test('a sync in progress at a crash neither completes nor makes anything durable', () => {
    const world = createWorld();
    const synced: number[] = [];
    const model = modelOf({
      go(_s: unknown, _m: unknown, ctx: Ctx) {
        ctx.disk.write('v', 1);
        ctx.disk.sync({ kind: 'synced' });
      },
      synced: () => void synced.push(world.kernel.now),
    });
    world.addGroup({ name: 'db', count: 1, model, disk: { sync: constant(5 * MS), onCrash: 'lose' } });
    at(world, 0, () => world.send(0, 0, { kind: 'go' }));
    at(world, 3 * MS, () => {
      crash(world, world.nodes[0]!, 0);
      start(world, world.nodes[0]!);
    });
    world.run(30 * MS, 100);
    expect(synced).toEqual([]);
    expect(world.nodes[0]!.disk.read('v')).toBeUndefined();
  });
});

describe('disk faults', () => {
  const draw = createStreams('1').named('trouble');
  const diskFault = (what: Partial<DiskCondition>): DiskCondition => ({
    sync: undefined,
    full: false,
    corrupt: 0,
    draw,
    syncs: 0,
    records: 0,
    ...what,
  });

  test('a slow disk takes longer, the latest fault applies, and each fault counts its effects', () => {
    const disk = createDisk(() => 10);
    const slow = diskFault({ sync: () => 50 });
    const slower = diskFault({ sync: () => 70 });
    disk.faults.push(slow);
    expect(disk.startSync(0)).toBe(50);
    disk.faults.push(slower);
    expect(disk.startSync(1000)).toBe(1070);
    disk.faults.shift(); // the first fault ends, the second continues
    expect(disk.startSync(2000)).toBe(2070);
    disk.faults.shift();
    expect(disk.startSync(3000)).toBe(3010);
    expect([slow.syncs, slower.syncs]).toEqual([1, 2]);
  });

  test('a full disk completes no sync; the next sync includes the pending writes', () => {
    const disk = createDisk(() => 10);
    const full = diskFault({ full: true });
    disk.faults.push(full);
    disk.append('a', 1);
    expect(disk.startSync(0)).toBe(Infinity);
    expect([disk.pendingWrites(), full.syncs]).toEqual([1, 1]);
    disk.faults.length = 0;
    expect(disk.startSync(5)).toBeLessThan(Infinity);
    disk.completeSync(disk.writes());
    expect(disk.crash(0)).toEqual({ kept: 0, lost: 0 });
    expect(disk.log('a')).toEqual([1]);
  });

  test('corruption truncates each log at its first lost record on restart, and counts the lost records', () => {
    const lengths: number[] = [];
    let lost = 0;
    for (let i = 0; i < 300; i++) {
      const disk = instantDisk();
      for (let n = 0; n < 10; n++) disk.append('a', n);
      disk.write('v', 1);
      disk.completeSync(disk.writes());
      const corrupts = diskFault({ corrupt: 0.1 });
      disk.faults.push(corrupts);
      disk.crash(0);
      expect(disk.log('a')).toHaveLength(10);
      disk.restart();
      const log = disk.log('a');
      expect(log).toEqual(Array.from({ length: log.length }, (_, n) => n)); // a prefix
      expect(corrupts.records).toBe(10 - log.length);
      expect(disk.read('v')).toBe(1);
      disk.crash(0);
      expect(disk.log('a')).toEqual(log); // the loss is permanent
      lengths.push(log.length);
      lost += corrupts.records;
    }
    // Nothing is lost with probability 0.9^10, so the mean is 104.6 of 300. The tolerance is 3.29 standard
    // deviations.
    expect(Math.abs(lengths.filter((length) => length === 10).length - 104.6)).toBeLessThan(27.1);
    expect(lost).toBeGreaterThan(0);
  });
});

test('persist is synced immediately, and does not wait for other writes', () => {
  const world = createWorld();
  const got: unknown[] = [];
  const model = modelOf(
    {
      go(_s: unknown, _m: unknown, ctx: Ctx) {
        ctx.disk.write('v', 1);
        ctx.persist({ n: 1 });
      },
    },
    { init: (durable: unknown, ctx: Ctx) => ({ got: got.push([durable, ctx.disk.read('v')]) }) },
  );
  world.addGroup({ name: 'db', count: 1, model, disk: { sync: constant(MS), onCrash: 'lose' } });
  at(world, 0, () => world.send(0, 0, { kind: 'go' }));
  at(world, 1, () => {
    crash(world, world.nodes[0]!, 0);
    start(world, world.nodes[0]!);
  });
  world.run(MS, 100);
  expect(got).toEqual([
    [undefined, undefined],
    [{ n: 1 }, undefined],
  ]);
});
