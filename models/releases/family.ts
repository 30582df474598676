/** The family `releases`: rollouts of new versions, and the monitoring that gates them and pages. */
import { defineFamily } from '../../src/plugin.js';
import { monitoring } from './monitoring.js';
import { noPages, pages } from './plugin/expectations.js';
import { rollout } from './rollout.js';

export const releases = defineFamily({
  name: 'releases',
  models: [rollout, monitoring],
  expectations: [pages, noPages],
});
