/** The autoscaler in a compiled run. It is control traffic, so its model runs unchanged. */

import type { Lowering } from '../../../src/sim/compiled/index.js';
import { autoscaler } from '../autoscaler.js';

const GOAL = ['like', 'group', 'min', 'max', 'metric', 'target', 'adjustments', 'schedule', 'tolerance'];
const TIMES = ['cooldown', 'decisionInterval', 'window', 'delay', 'scaleUpWindow', 'scaleDownWindow'];
const KUBERNETES = ['pollingInterval', 'cooldownPeriod', 'activation', 'behavior', 'spec', 'metricNames'];

export const autoscalerLowering: Lowering = {
  model: autoscaler,
  params: () => ({ any: [...GOAL, ...TIMES, ...KUBERNETES], only: {} }),
  measures: ['zero'],
};
