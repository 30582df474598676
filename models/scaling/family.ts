/** The family `scaling`: groups that change size. */

import { defineFamily } from '../../src/plugin.js';
import { autoscaler } from './autoscaler.js';
import { autoscalerLowering } from './compiled/autoscaler.js';
import { serverless } from './function.js';
import { machine } from './machine.js';
import { nodeController } from './node-controller.js';
import { products } from './plugin/products.js';
import { furtherMetrics, higherBounds } from './plugin/proposals.js';
import { unreachedMetrics, zeroMetric } from './plugin/zero-metric.js';

export const scaling = defineFamily({
  name: 'scaling',
  models: [autoscaler, machine, nodeController, serverless],
  lowerings: [autoscalerLowering],
  products,
  proposals: [furtherMetrics, higherBounds],
  doubts: [zeroMetric],
  ineffective: [unreachedMetrics],
});
