/** Faults: what each kind affects and reports, waiting for a target, overlaps, and stable random draws. */

import { describe, expect, test } from 'vitest';
import { EventDigest } from '../../../src/experiment/run/determinism/event-digest.js';
import type { EventWatch } from '../../../src/kernel/watched.js';
import type { Request } from '../../../src/model/index.js';
import type { Fault, FaultAction } from '../../../src/sim/faults/index.js';
import { scheduleFaults } from '../../../src/sim/faults/schedule.js';
import type { World } from '../../../src/sim/world/world.js';
import {
  addListeners,
  all,
  at,
  type Ctx,
  constant,
  createWorld,
  fault,
  MS,
  modelOf,
  node,
  numbered,
  ofGroup,
  random,
} from '../../support/world.js';

const S = 1000 * MS;
const END = 10 * S;

const noLeader = (_id: number, _now: number): boolean => false;

/** Three nodes that exchange messages and sync every 100 ms. They take turns as leader. */
function cluster(faults: readonly Fault[], { leads = noLeader, seed = '1' } = {}, onEvent?: EventWatch) {
  const world = createWorld({ seed, onEvent });
  const requests: Request[] = [];
  const model = modelOf(
    {
      tick(_s: unknown, _m: unknown, ctx: Ctx) {
        ctx.broadcast({ kind: 'hello' });
        ctx.disk.append('log', world.kernel.now);
        ctx.disk.sync({ kind: 'synced' });
        ctx.setTimer({ kind: 'tick' }, 100 * MS);
      },
      hello: () => {},
      synced: () => {},
      numbered: () => {},
      request(_s: unknown, request: Request, ctx: Ctx) {
        requests.push(request);
        respond(request, ctx);
      },
    },
    {
      init: (_d: unknown, ctx: Ctx) => ({ armed: ctx.setTimer({ kind: 'tick' }, 100 * MS) }),
      selectors: {
        leader: (views: readonly { id: number; state: unknown }[]) =>
          views
            .filter(({ id, state }) => state !== undefined && leads(id, world.kernel.now))
            .map(({ id }) => id),
      },
    },
  );
  let respond = (request: Request, ctx: Ctx) => ctx.ok(request, 1);
  const disk = { sync: constant(MS), onCrash: 'lose' } as const;
  world.addGroup({ name: 'db', count: 3, model, disk });
  addListeners(world, 1, 'app');
  const plan = scheduleFaults(world, faults);
  return {
    world,
    requests,
    respondWith: (by: typeof respond) => {
      respond = by;
    },
    run: () => {
      world.run(END, 1e6);
      expect(world.violations).toEqual([]);
      return plan.records(END);
    },
  };
}

const leader = { kind: 'role', role: 'leader', group: 'db' } as const;
const one = node('db', 1);

const EVERY_KIND: readonly [FaultAction, string, number | 'some'][] = [
  [{ kind: 'partition', shape: { kind: 'isolate', of: one } }, 'messages dropped', 40],
  [{ kind: 'hold', shape: { kind: 'isolate', of: one } }, 'messages held', 40],
  [{ kind: 'crash', nodes: one, disk: undefined }, 'nodes crashed', 1],
  [{ kind: 'pause', nodes: random('db', 2) }, 'nodes paused', 2],
  [{ kind: 'slow', nodes: one, by: 3 }, 'jobs and disk syncs slowed', 10],
  [{ kind: 'delay', nodes: one, by: constant(MS) }, 'messages and timers delayed', 'some'],
  [{ kind: 'degrade', nodes: one, link: { latency: constant(5 * MS) } }, 'messages on degraded links', 40],
  // Only one of the other two nodes is at the far end of the link.
  [
    { kind: 'degrade', nodes: one, to: node('db', 2), link: { latency: constant(5 * MS) } },
    'messages on degraded links',
    20,
  ],
  [{ kind: 'clock', nodes: all, jump: S, drift: 0 }, 'clocks changed', 3],
  [
    { kind: 'disk', nodes: one, sync: constant(5 * MS), full: false, corrupt: 0 },
    'syncs slowed or refused',
    10,
  ],
  [{ kind: 'disk', nodes: one, sync: undefined, full: true, corrupt: 0 }, 'syncs slowed or refused', 10],
  [{ kind: 'request', node: one, f: 'transfer', value: null, nodes: all }, 'requests carried out', 1],
];

describe('each kind', () => {
  test.each(EVERY_KIND)('%o reports what it affected', (action, unit, affected) => {
    const [record] = cluster([fault(action, S + MS / 2, S)]).run();
    expect(record).toMatchObject({ kind: action.kind, from: S + MS / 2, to: 2 * S + MS / 2, unit });
    expect(record!.nodes.length).toBeGreaterThan(0);
    if (affected === 'some') expect(record!.affected).toBeGreaterThan(10);
    else expect(record!.affected).toBe(affected);
  });

  test('restart affects nodes that are down, and corruption affects the records that are lost at a restart', () => {
    const records = cluster([
      fault({ kind: 'disk', nodes: one, sync: undefined, full: false, corrupt: 0.5 }, 0, 5 * S),
      fault({ kind: 'crash', nodes: one, disk: 'lose' }, 2 * S),
      fault({ kind: 'restart', nodes: all }, 3 * S),
    ]).run();
    expect(records.map(({ unit }) => unit)).toEqual(['records lost', 'nodes crashed', 'nodes restarted']);
    expect(records[0]!.affected).toBeGreaterThan(0);
    expect(records[2]).toMatchObject({ affected: 1, nodes: ['db/1'], from: 3 * S, to: 3 * S });
    expect(records[1]).toMatchObject({ from: 2 * S, to: 3 * S }); // the restart ended the crash
  });

  test('without a duration lasts to the end of the run, unless it is instantaneous', () => {
    const to = (action: FaultAction) => cluster([fault(action, S)]).run()[0]!.to;
    expect(to({ kind: 'pause', nodes: one })).toBe(END);
    expect(to({ kind: 'clock', nodes: one, jump: S, drift: 0 })).toBe(S);
    expect(to({ kind: 'clock', nodes: one, jump: 0, drift: 0.1 })).toBe(END);
    expect(to({ kind: 'request', node: one, f: 'x', value: null, nodes: undefined })).toBe(S);
  });

  test('is undone when it ends', () => {
    const { world, run } = cluster(EVERY_KIND.map(([action], i) => fault(action, (0.5 + i / 10) * S, S)));
    run();
    expect(world.network.rules).toEqual([]);
    expect(world.network.overrides).toEqual([]);
    for (const each of world.nodes.slice(0, 3)) {
      const { mode, delay, slowness, disk } = each;
      expect([mode, delay, slowness, disk.faults.length]).toEqual(['up', undefined, 1, 0]);
      expect(each.clock.inVirtualTime(S)).toBe(S);
    }
  });
});

describe('a fault without a target', () => {
  test('affects nothing and reports that', () => {
    const noNodes = { kind: 'others', of: all, but: all } as const;
    for (const action of [
      { kind: 'crash', nodes: noNodes, disk: undefined },
      { kind: 'pause', nodes: leader },
      { kind: 'restart', nodes: all },
      { kind: 'partition', shape: { kind: 'isolate', of: leader } },
      { kind: 'clock', nodes: ofGroup('app'), jump: S, drift: 0 },
      { kind: 'disk', nodes: ofGroup('app'), sync: constant(1), full: false, corrupt: 0 },
      { kind: 'request', node: leader, f: 'x', value: null, nodes: undefined },
    ] satisfies FaultAction[]) {
      const [record] = cluster([fault(action, S, S)]).run();
      expect(record).toMatchObject({ affected: 0, unit: 'matching nodes', nodes: [], from: S, to: S });
    }
  });

  test('waits for a target, and then lasts for its full duration', () => {
    const { run } = cluster([fault({ kind: 'crash', nodes: leader, disk: undefined }, S, 2 * S)], {
      leads: (id, now) => id === 1 && now > 1.5 * S,
    });
    const [record] = run();
    expect(record).toMatchObject({ affected: 1, nodes: ['db/2'] });
    expect(record!.from - 1.5 * S).toBeLessThanOrEqual(10 * MS);
    expect(record!.to).toBe(record!.from + 2 * S);
  });

  test('does not wait indefinitely', () => {
    const { run } = cluster([fault({ kind: 'crash', nodes: leader, disk: undefined }, S, S / 2)], {
      leads: (_, now) => now > 2 * S,
    });
    expect(run()[0]!.affected).toBe(0);
  });

  test('polls for a target a bounded number of times, however long it lasts', () => {
    const events = (duration: number) => {
      const { world, run } = cluster([fault({ kind: 'pause', nodes: leader }, 0, duration)]);
      run();
      return world.kernel.events;
    };
    expect(events(1e15) - events(1)).toBeLessThan(2100);
  });

  test('ends without starting if it is scheduled after the end of the run', () => {
    expect(cluster([fault({ kind: 'pause', nodes: all }, END + S, S)]).run()[0]).toMatchObject({
      affected: 0,
      from: END,
      to: END,
    });
  });
});

describe('overlapping faults', () => {
  const modes = (world: World, instants: readonly number[]) => {
    const seen: string[] = [];
    for (const t of instants) at(world, t * S, () => seen.push(world.nodes[0]!.mode));
    return seen;
  };
  const crashOne = (from: number, duration?: number) =>
    fault({ kind: 'crash', nodes: one, disk: undefined }, from * S, duration && duration * S);

  test('the end of one crash does not restart a node that another fault has crashed', () => {
    const { world, run } = cluster([
      crashOne(1, 4), // would restart it at 5
      fault({ kind: 'restart', nodes: one }, 2 * S),
      crashOne(3, 5), // until 8
    ]);
    const seen = modes(world, [1.5, 2.5, 3.5, 6, 8.5]);
    expect(run().map(({ affected }) => affected)).toEqual([1, 1, 1]);
    expect(seen).toEqual(['down', 'up', 'down', 'down', 'up']);
  });

  test('a crash of a node that is already down waits until the node is up', () => {
    const { world, run } = cluster([crashOne(1, 2), crashOne(2.001, 3)]);
    const seen = modes(world, [1.5, 2.9, 3.0005, 3.1, 6.1]);
    expect(run().map(({ affected }) => affected)).toEqual([1, 1]);
    expect(seen).toEqual(['down', 'down', 'up', 'down', 'up']);
  });

  test('the end of a pause does not resume a later incarnation of the node', () => {
    const { world, run } = cluster([
      fault({ kind: 'pause', nodes: one }, S, 4 * S),
      crashOne(2, 1),
      fault({ kind: 'pause', nodes: one }, 4 * S, 4 * S),
    ]);
    const seen = modes(world, [1.5, 2.5, 3.5, 4.5, 6, 8.5]);
    expect(run().map(({ affected }) => affected)).toEqual([1, 1, 1]);
    expect(seen).toEqual(['paused', 'down', 'up', 'paused', 'paused', 'up']);
  });

  test('each disk or drift fault undoes only its own effect', () => {
    const slowDisk = (sync: number) =>
      ({ kind: 'disk', nodes: one, sync: constant(sync), full: false, corrupt: 0 }) as const;
    const drift = (by: number) => ({ kind: 'clock', nodes: one, jump: 0, drift: by }) as const;
    const { world, run } = cluster([
      fault(slowDisk(5 * MS), S, 3 * S),
      fault(slowDisk(7 * MS), 2 * S, 4 * S),
      fault(drift(0.25), S, 3 * S),
      fault(drift(3), 2 * S, 4 * S), // exceeds the maximum drift, so it is clamped
    ]);
    const seen: number[][] = [];
    for (const t of [1.5, 3, 5, 7]) {
      at(world, t * S, () => {
        const { disk, clock } = world.nodes[0]!;
        seen.push([disk.faults.length, clock.inVirtualTime(1000)]);
      });
    }
    run();
    expect(seen).toEqual([
      [1, 800],
      [2, 500],
      [1, 500],
      [0, 1000],
    ]);
  });
});

describe('random choices', () => {
  const plan = (): Fault[] => [
    fault({ kind: 'pause', nodes: random('db', 1) }, S, S),
    fault({ kind: 'crash', nodes: random('db', 1), disk: 'tear' }, 3 * S, S),
    fault({ kind: 'crash', nodes: random('db', 1), disk: 'tear' }, 5 * S, S),
    fault({ kind: 'partition', shape: { kind: 'halves', of: ofGroup('db') } }, 7 * S, S),
  ];
  const hit = (faults: readonly Fault[], seed: string) =>
    new Map(
      cluster(faults, { seed })
        .run()
        .map(({ text, nodes }) => [text, nodes]),
    );

  test('of a fault do not depend on the other faults', () => {
    const seeds = ['1', '2', '3', '4', '5'];
    for (const seed of seeds) {
      const whole = hit(plan(), seed);
      for (let without = 0; without < 4; without++) {
        const rest = hit(
          plan().filter((_, i) => i !== without),
          seed,
        );
        for (const [text, nodes] of rest) expect(nodes).toEqual(whole.get(text));
      }
    }
    const choices = seeds.map((seed) => JSON.stringify([...hit(plan(), seed)]));
    expect(new Set(choices).size).toBeGreaterThan(1); // control: the choices depend on the seed
  });

  test('of identical faults differ', () => {
    const alike = (i: number) =>
      fault({ kind: 'crash', nodes: random('db', 1), disk: undefined }, (1 + i) * S, S / 2);
    const victims = cluster(Array.from({ length: 8 }, (_, i) => alike(i)))
      .run()
      .map(({ nodes }) => nodes[0]);
    expect(new Set(victims).size).toBeGreaterThan(1);
  });

  test('a plan is plain data and behaves the same after serialisation', () => {
    const faults = [...plan(), ...EVERY_KIND.map(([action], i) => fault(action, i * S, S / 2))];
    const again = JSON.parse(JSON.stringify(faults)) as Fault[];
    const digest = (f: readonly Fault[]) => {
      const events = new EventDigest();
      const { run } = cluster(f, {}, events.note.bind(events));
      return [run(), events.glance()];
    };
    expect(digest(again)).toEqual(digest(faults));
    expect(digest(faults.slice(1))).not.toEqual(digest(faults));
  });
});

describe('a request fault', () => {
  const requestFault = fault(
    { kind: 'request', node: one, f: 'change', value: null, nodes: ofGroup('db') },
    S,
  );

  test('sends the request with the selected nodes, only once if it succeeds', () => {
    const { requests, run } = cluster([requestFault]);
    expect(run()[0]!.affected).toBe(1);
    expect(requests).toMatchObject([{ f: 'change', value: [0, 1, 2] }]);
  });

  test('follows a redirect, and retries after a failure', () => {
    const { requests, run, respondWith } = cluster([requestFault]);
    const receivers: number[] = [];
    respondWith((request, ctx) => {
      receivers.push(ctx.self);
      if (ctx.self !== 2) ctx.redirect(request, 2);
      else if (request.sequence < 3) ctx.fail(request, 'not now');
      else ctx.ok(request, null);
    });
    expect(run()[0]!.affected).toBe(1);
    expect(receivers.slice(0, 2)).toEqual([0, 2]);
    expect(new Set(requests.map(({ session }) => session)).size).toBe(1);
    expect(requests.at(-1)!.sequence).toBe(3);
  });

  test('eventually gives up, and reports that nothing was affected', () => {
    const { requests, run, respondWith } = cluster([requestFault]);
    respondWith((request, ctx) => ctx.redirect(request, ctx.self === 0 ? 1 : 0)); // a redirect loop
    const [record] = run();
    expect(record).toMatchObject({ affected: 0, unit: 'requests carried out' });
    expect(requests.length).toBeLessThanOrEqual(50);
    expect(requests.length).toBeGreaterThan(10);
  });

  test('two concurrent requests use two sessions', () => {
    const { requests, run } = cluster([requestFault, { ...requestFault, text: 'again', at: S + 1 }]);
    expect(run().map(({ affected }) => affected)).toEqual([1, 1]);
    expect(new Set(requests.map(({ session }) => session)).size).toBe(2);
  });
});

test('messages to a paused client also wait', () => {
  const world = createWorld();
  const arrivals = addListeners(world, 2);
  scheduleFaults(world, [fault({ kind: 'pause', nodes: node('n', 2) }, S, S)]);
  at(world, 1.5 * S, () => world.send(0, 1, numbered(1)));
  world.run(END, 100);
  expect(arrivals.map(({ at: t }) => t)).toEqual([2 * S]);
});
