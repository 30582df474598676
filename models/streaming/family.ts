/** The family `streaming`: partitioned logs, consumer groups and stream processors. */
import { defineFamily } from '../../src/plugin.js';
import { consumerLowering } from './compiled/consumer.js';
import { logLowering } from './compiled/log.js';
import { consumer } from './consumer.js';
import { log } from './log.js';
import { exactWindows, windowResults } from './plugin/exact-windows.js';
import { products } from './plugin/products.js';
import { morePartitions, promptRelay } from './plugin/proposals.js';
import { ineffectiveTransactions, shorterTransactions, useTransactions } from './plugin/transactions.js';
import { processor } from './processor.js';
import { projection } from './projection.js';

export const streaming = defineFamily({
  name: 'streaming',
  models: [log, consumer, projection, processor],
  expectations: [exactWindows],
  proposals: [morePartitions, promptRelay, useTransactions, shorterTransactions],
  ineffective: [ineffectiveTransactions],
  observers: [windowResults],
  lowerings: [logLowering, consumerLowering],
  products,
});
