/** Warns about an autoscaler whose metrics were zero at every decision. */

import type { NoteWriter } from '../../../src/plugin.js';
import { structuredIn } from '../../kit/structured.js';
import type { Params } from '../autoscaler/params.js';
import { autoscaler } from '../autoscaler.js';

export const scalingNotes: NoteWriter = (scenario, { series }) =>
  series.flatMap(({ group: name, key, windows }) => {
    const { model, params = {} } = scenario.nodes.find((each) => each.name === name) ?? {};
    if (model !== autoscaler.name || key !== 'zero') return [];
    if (windows.every(({ count }) => count === 0) || windows.some(({ count, sum }) => sum < count)) return [];
    const spec = structuredIn<Params['spec']>({ params }, 'spec');
    const signals =
      spec?.tracked.map(({ signal }) => signal) ?? structuredIn<Params['metric']>({ params }, 'metric');
    // The default metric is zero only if the group uses no CPU or, for machines, hosts no nodes.
    const metrics = signals?.map(({ text }) => text).join(' and ') ?? 'its default metric';
    return {
      text: `The autoscaler ${name} read zero for ${metrics} at every decision, so its target had no effect`,
    };
  });
