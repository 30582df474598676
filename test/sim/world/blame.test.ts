import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { AnyModel, Request } from '../../../src/model/index.js';
import { BACKLOG_MAX } from '../../../src/sim/world/guards.js';
import { pause, resume } from '../../../src/sim/world/lifecycle.js';
import { type Ctx, MS, modelOf, noting, numbered, pair } from '../../support/world.js';

describe('limits and model errors', () => {
  test('overflowing the inbox of a paused node ends the run with an explanation', () => {
    const { world, db, when } = pair(noting([]), { freeze: false });
    when(0, () => pause(world, db));
    when(1, () => {
      for (let n = 0; n <= BACKLOG_MAX; n++) world.send(1, 0, numbered(n));
    });
    world.run(10 * MS, 1e7);
    expect(world.stopped).toMatch(/guard of .* messages waiting at a paused or delayed node/);
  });

  const blamed = (model: AnyModel, trigger: Parameters<typeof pair>[1] = {}) => {
    const { world } = pair(model, trigger);
    world.send(1, 0, { kind: 'go' });
    world.run(10 * MS, 100);
    return {
      violations: world.violations.map(({ node, rule, explanation }) => [node, rule, explanation]),
      stopped: world.stopped,
    };
  };
  const boom = () => {
    throw new RangeError('boom');
  };
  /** The line number of the `throw` above. */
  const line = readFileSync(new URL(import.meta.url), 'utf8')
    .split("throw new RangeError('boom')")[0]!
    .split('\n').length;

  test.each([
    ['a handler', modelOf({ go: boom })],
    ['init', modelOf({}, { init: boom })],
    ['resources', modelOf({}, { resources: boom })],
    [
      'a monitor',
      modelOf({ go: () => {} }, { monitor: () => ({ rules: [], after: boom, checked: () => 0 }) }),
    ],
    [
      'a process after a sleep',
      modelOf({
        *go(_s: unknown, _m: unknown, ctx: Ctx) {
          yield* ctx.sleep(MS);
          boom();
        },
      }),
    ],
    [
      'a process after a reply',
      modelOf({
        request: (_s: unknown, request: Request, ctx: Ctx) => ctx.ok(request, 1),
        *go(_s: unknown, _m: unknown, ctx: Ctx) {
          yield* ctx.call(0, { f: 'read' }, { timeout: 5 * MS });
          boom();
        },
      }),
    ],
    [
      'a timer',
      modelOf({
        go: (_s: unknown, _m: unknown, ctx: Ctx) => void ctx.setTimer({ kind: 'tick' }, MS),
        tick: boom,
      }),
    ],
  ])(
    'an exception in %s is attributed to the model, ends the run, and is reported with file and line',
    (where, model) => {
      const caller = where.startsWith('a process') ? ', called from blame.test.ts:\\d+' : '';
      expect(blamed(model)).toEqual({
        violations: [
          [
            'db/1',
            'no-exception',
            expect.stringMatching(`^db/1 threw RangeError: boom at blame.test.ts:${line}${caller}$`),
          ],
        ],
        stopped: 'a model threw an exception',
      });
    },
  );

  test('an unhandled message, an unknown recipient and an unknown resource are model errors', () => {
    expect(blamed(modelOf({})).violations[0]![2]).toContain('handles no messages of kind go');
    const lost = modelOf({ go: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.send(17, { kind: 'x' }) });
    expect(blamed(lost).violations[0]![2]).toContain('17, which is not a node');
    const idle = modelOf({ go: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.serve('gpu', 1, { kind: 'x' }) });
    expect(blamed(idle).violations[0]![2]).toContain('no resource "gpu"');
  });

  test('simulator bugs are not attributed to a model', () => {
    const { world, db, when } = pair(noting([]));
    when(MS, () => resume(world, db));
    expect(() => world.run(10 * MS, 100)).toThrow('only a node that is paused');
    expect(world.violations).toEqual([]);
  });

  test('a timer beyond the maximum time never fires and is not an error', () => {
    const far = modelOf({ go: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.setTimer({ kind: 'go' }, 1e16) });
    expect(blamed(far)).toMatchObject({ violations: [], stopped: undefined });
  });

  test('freezing catches a model that changes what it sent or wrote', () => {
    const acts: ((ctx: Ctx, m: object) => void)[] = [
      (ctx, m) => ctx.send(1, m as never),
      (ctx, m) => ctx.send(0, m as never),
      (ctx, m) => ctx.after(MS, m as never),
      (ctx, m) => ctx.disk.write('x', m),
      (ctx, m) => ctx.disk.append('x', m),
    ];
    for (const act of acts) {
      const fresh = { kind: 'x', list: [1] };
      const model = modelOf({
        x: () => {},
        go(_s: unknown, _m: unknown, ctx: Ctx) {
          act(ctx, fresh);
          fresh.list.push(2);
        },
      });
      expect(blamed(model).violations[0]![2]).toContain('TypeError');
      const lax = { kind: 'x', list: [1] };
      const unfrozen = modelOf({
        x: () => {},
        go(_s: unknown, _m: unknown, ctx: Ctx) {
          act(ctx, lax);
          lax.list.push(2);
        },
      });
      expect(blamed(unfrozen, { freeze: false }).violations).toEqual([]); // without freezing, the change is not detected
    }
  });
});
