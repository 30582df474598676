/** The family `releases`: rollouts of new versions, the monitoring that gates them and pages, and moves between stores. */
import { defineFamily } from '../../src/plugin.js';
import { monitoringLowering, rolloutLowering } from './compiled/controllers.js';
import { migration } from './migration.js';
import { monitoring } from './monitoring.js';
import { alertHistory } from './plugin/alert-history.js';
import { noPages, pages } from './plugin/expectations.js';
import { gentlerBackfill } from './plugin/gentler-backfill.js';
import { overwrittenRows } from './plugin/overwrites.js';
import { products } from './plugin/products.js';
import { gatedCanary, gateOnLag, oneNodeAtATime, soundVersions } from './plugin/proposals.js';
import { roundedStages } from './plugin/rounded-stages.js';
import { moveWarnings, unfinishedMove } from './plugin/unfinished-move.js';
import { rollout } from './rollout.js';

export const releases = defineFamily({
  name: 'releases',
  models: [rollout, monitoring, migration],
  lowerings: [rolloutLowering, monitoringLowering],
  preparations: [alertHistory],
  expectations: [pages, noPages],
  explanations: [overwrittenRows],
  doubts: [unfinishedMove],
  warnings: [moveWarnings, roundedStages],
  proposals: [soundVersions, gatedCanary, gateOnLag, oneNodeAtATime, gentlerBackfill],
  products,
});
