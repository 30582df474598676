/** The family `releases`: rollouts of new versions, and the monitoring that gates them and pages. */
import { defineFamily } from '../../src/plugin.js';
import { monitoring } from './monitoring.js';
import { dashboardChart } from './plugin/dashboard-chart.js';
import { noPages, pages } from './plugin/expectations.js';
import { pageNotes } from './plugin/page-notes.js';
import { products } from './plugin/products.js';
import { gatedCanary, oneNodeAtATime, soundVersions } from './plugin/proposals.js';
import { releaseNotes } from './plugin/release-notes.js';
import { rolloutChart } from './plugin/rollout-chart.js';
import { warnings } from './plugin/warnings.js';
import { rollout } from './rollout.js';

export const releases = defineFamily({
  name: 'releases',
  models: [rollout, monitoring],
  expectations: [pages, noPages],
  notes: [releaseNotes, pageNotes, warnings],
  proposals: [soundVersions, gatedCanary, oneNodeAtATime],
  charts: [rolloutChart, dashboardChart],
  products,
});
