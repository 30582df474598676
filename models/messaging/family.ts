/** The family `messaging`: queues and topics, outboxes and read models. */

import { defineFamily } from '../../src/plugin.js';
import { queueLowering } from './compiled/queue.js';
import { deliveriesChart } from './plugin/deliveries-chart.js';
import { DELIVERY_EXPECTATIONS, lag } from './plugin/expectations.js';
import { ifFirstDelivery, ifRedelivered } from './plugin/if-delivery.js';
import { deliveries } from './plugin/observer.js';
import { products } from './plugin/products.js';
import { honouredKeys } from './plugin/proposals.js';
import { publish } from './plugin/publish.js';
import { deliveryGuarantees } from './plugin/safeguards.js';
import { queue } from './queue.js';
import { readModel } from './read-model.js';

export const messaging = defineFamily({
  name: 'messaging',
  models: [readModel, queue],
  steps: [publish, ifRedelivered, ifFirstDelivery],
  expectations: [...DELIVERY_EXPECTATIONS, lag],
  observers: [deliveries],
  proposals: [honouredKeys],
  safeguards: [deliveryGuarantees],
  charts: [deliveriesChart],
  lowerings: [queueLowering],
  products,
});
