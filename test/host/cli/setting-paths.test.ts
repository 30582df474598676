/** The paths that advice prints can be pasted. */
import { expect, test } from 'vitest';
import { settingOf } from '../../../src/host/cli/settings.js';

test.each([
  ['nodes.api.params.operations.0.batch(size=8, wait=5ms).0', 'wait 10ms'],
  ['clients.users.arrivals', 'daily(5/s, peak=3)'],
])('an equals sign in parentheses does not end the path %s', (path, value) => {
  expect(settingOf(`${path}=${value}`)).toEqual({ path, value });
});
