/** The family `traffic`: load balancers, gateways and rate limiters. */

import { defineFamily } from '../../src/plugin.js';
import { gatewayLowering } from './compiled/gateway.js';
import { balancerLowering } from './compiled/load-balancer.js';
import { gateway } from './gateway.js';
import { limiterStore } from './limiter-store.js';
import { loadBalancer } from './load-balancer.js';
import { failingChecks } from './plugin/failing-checks.js';
import { products } from './plugin/products.js';

export const traffic = defineFamily({
  name: 'traffic',
  models: [loadBalancer, gateway, limiterStore],
  lowerings: [balancerLowering, gatewayLowering],
  ineffective: [failingChecks],
  products,
});
