/** The optimising compiler is suspended only for the duration of the work. */
import { cachedDataVersionTag as flags } from 'node:v8';
import { expect, test } from 'vitest';
import { unoptimised } from '../../../src/host/cli/unoptimised.js';

test('the flags are restored after a failure, and a compiler that was off stays off', async () => {
  const before = flags();
  const failing = unoptimised(async () => {
    await unoptimised(async () => {});
    expect(flags()).not.toBe(before);
    throw new RangeError();
  });
  await expect(failing).rejects.toThrow(RangeError);
  expect(flags()).toBe(before);
});
