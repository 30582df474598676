/** Warns about an autoscaler whose metrics were zero at every decision. */

import type { WarningCheck } from '../../../src/plugin.js';
import { measureWindows } from '../../../src/plugin-private.js';
import { structuredIn } from '../../kit/structured.js';
import type { Params } from '../autoscaler/params.js';
import { autoscaler } from '../autoscaler.js';

export const scalingWarnings: WarningCheck = ({ nodes }, { runs }) =>
  nodes.flatMap(({ name, model, params }) => {
    if (model !== autoscaler.name) return [];
    const windows = measureWindows(runs, name, 'zero');
    if (windows.every(({ count }) => count === 0) || windows.some(({ count, sum }) => sum < count)) return [];
    const spec = structuredIn<Params['spec']>({ params }, 'spec');
    const signals =
      spec?.tracked.map(({ signal }) => signal) ?? structuredIn<Params['metric']>({ params }, 'metric');
    // The default metric is zero only if the group uses no CPU or, for machines, hosts no nodes.
    return { kind: 'zero metric', group: name, metrics: signals?.map(({ text }) => text) ?? [] };
  });
