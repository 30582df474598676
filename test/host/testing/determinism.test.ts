/** A model that depends on anything but its seed is detected, and the first affected event is named. */
import { expect, test } from 'vitest';
import { checkDeterminism } from '../../../src/host/testing/index.js';
import type { AnyModel, Request } from '../../../src/model/index.js';
import { durable, load, messageOf } from './register.js';

/** Keeps a counter across runs, which is nondeterministic. */
function remembering(): AnyModel {
  let requests = 0;
  return {
    ...durable,
    name: 'remembering',
    on: {
      request: (_state: unknown, request: Request, ctx: { ok: (request: Request, value: number) => void }) =>
        ctx.ok(request, requests++),
    },
  };
}

test('a model that depends on its seed alone passes', () => {
  checkDeterminism(load('same', durable));
  checkDeterminism(load('same', durable), { seed: 9, against: ['again'] });
});

test('a model with other state is reported with the first differing event', () => {
  const message = messageOf(() => checkDeterminism(load('other', remembering()), { against: ['again'] }));
  expect(message).toMatch(/^FAIL {2}A register\n +Runs with the same seed differ: seed 1, /);
  expect(message).toMatch(
    /Event \d+ is the first that differs|is the same in both runs, but its effects differ/,
  );
  expect(message.split('\n').filter((line) => line.length > 80)).toEqual([]);
});
