/** An interruptible run suspends the handlers of SIGINT, which must not discard a signal that has just arrived. */
import { expect, test, vi } from 'vitest';
import { createInProcess } from '../../../src/host/executors/in-process.js';
import { NO_MODEL_FILES } from '../../../src/scenario/source.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';
import { models } from '../../support/small-scenario.js';

test.skipIf(process.platform === 'win32')('a Ctrl-C just before any run reaches its handler', async () => {
  const scenario = scenarioWith({ a: service(['wait 1ms']) }, {}, { duration: '1s', warmUp: '0s' });
  const executor = createInProcess({});
  const handler = vi.fn();
  process.on('SIGINT', handler);
  try {
    for (const presses of [1, 2]) {
      process.kill(process.pid, 'SIGINT');
      // The first run of each point is interruptible.
      await executor.run({
        point: { name: 'test', scenario, models, modelFiles: NO_MODEL_FILES },
        seed: '1',
      });
      expect(handler).toHaveBeenCalledTimes(presses);
    }
  } finally {
    process.off('SIGINT', handler);
  }
});
