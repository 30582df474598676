/** The family `services`: services that are described by their steps. */

import { defineFamily } from '../../src/plugin.js';
import { serviceLowering } from './compiled/service.js';
import { atLeastOncePerPeriod, atMostOncePerPeriod } from './plugin/per-period.js';
import { products } from './plugin/products.js';
import { admissionControl, urgentFirst } from './plugin/proposals.js';
import { scheduleGuarantees } from './plugin/safeguards.js';
import { scheduledRuns } from './plugin/scheduled-runs.js';
import { scheduledRunsChart } from './plugin/scheduled-runs-chart.js';
import { service } from './service.js';

export const services = defineFamily({
  name: 'services',
  models: [service],
  lowerings: [serviceLowering],
  expectations: [atMostOncePerPeriod, atLeastOncePerPeriod],
  observers: [scheduledRuns],
  proposals: [admissionControl, urgentFirst],
  safeguards: [scheduleGuarantees],
  charts: [scheduledRunsChart],
  products,
});
