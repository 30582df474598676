/** The optimising compiler is restricted only for the duration of the work. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

const SCRIPT = `
  import { cachedDataVersionTag as flags } from 'node:v8';
  import { unoptimised } from '${new URL('../../../dist/src/host/cli/unoptimised.js', import.meta.url)}';
  const before = flags();
  const during = await unoptimised(() => Promise.reject(flags())).catch((thrown) => thrown);
  console.log(JSON.stringify({ isChanged: during !== before, isRestored: flags() === before }));
`;

const startedWith = (...flags: readonly string[]) =>
  JSON.parse(
    execFileSync(process.execPath, [...flags, '--input-type=module', '-e', SCRIPT], { encoding: 'utf8' }),
  );

test('the flags are restored after a failure, and a compiler that was off stays off', () => {
  expect(startedWith()).toEqual({ isChanged: true, isRestored: true });
  expect(startedWith('--no-opt', '--no-turbo-inlining')).toEqual({ isChanged: false, isRestored: true });
});
