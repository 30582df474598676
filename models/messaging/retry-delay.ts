/** The parameter `retryDelay`, which the queue and the database share. */
import { duration } from '../../src/model/index.js';

export const retryDelay = <const D extends string>(byDefault: D, more: string) =>
  duration(byDefault, `Pause before a message is retried. ${more}`);
