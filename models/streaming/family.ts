/** The family `streaming`: partitioned logs, consumer groups and stream processors. */
import { defineFamily } from '../../src/plugin.js';
import { log } from './log.js';
import { exactWindows, windowResults } from './plugin/exact-windows.js';
import { processor } from './processor.js';

export const streaming = defineFamily({
  name: 'streaming',
  models: [log, processor],
  expectations: [exactWindows],
  observers: [windowResults],
});
