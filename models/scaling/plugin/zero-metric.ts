/** Finds autoscalers whose metrics cannot move, or did not move in a run. */

import type { Doubt, EffectCheck, NodeGroup } from '../../../src/plugin.js';
import { evaluation } from '../../../src/plugin.js';
import { groupsNamed, measureWindows, reachOf, WHOLE_SYSTEM } from '../../../src/plugin-private.js';
import { structuredIn } from '../../kit/structured.js';
import type { Params } from '../autoscaler/params.js';
import type { Signal } from '../autoscaler/signal.js';
import { autoscaler } from '../autoscaler.js';

interface Scaler {
  readonly name: string;
  readonly scaled: string | undefined;
  /** Empty for the default metric. */
  readonly signals: readonly Signal[];
}

/** A group that gets work is scaled on the metrics of groups that get none. */
export const unreachedMetrics: EffectCheck = (scenario) =>
  scalersIn(scenario.nodes).flatMap(({ name, scaled = '', signals }) => {
    const reach = reachOf(scenario);
    const isIdle = ({ group }: Signal) =>
      !reach.has(group) && scenario.nodes.some((each) => each.name === group);
    if (!reach.has(scaled) || signals.length === 0 || !signals.every(isIdle)) return [];
    return {
      paths: [`nodes.${name}.params.spec`, `nodes.${name}.params.metric`],
      needs: `a metric of a group that work can reach, unlike ${signals[0]!.group}`,
      hint: `name the group at which the work of ${scaled} waits, or use cpu(${scaled})`,
      causes: [],
    };
  });

/** If the metric never moved, the size and the cost are those of the minimum, whatever the target is. */
export const zeroMetric: Doubt = ({ expectation, group, evaluation: passed }, { scenario, record }) => {
  if (expectation.kind !== 'nodes' && expectation.kind !== 'cost') return undefined;
  const idle = scalersIn(scenario.nodes).find(({ name, scaled }) => {
    if (group !== scaled && group !== WHOLE_SYSTEM) return false;
    const windows = measureWindows([record], name, 'zero');
    return windows.some(({ count }) => count > 0) && windows.every(({ count, sum }) => sum === count);
  });
  if (idle === undefined) return undefined;
  const metrics = idle.signals.map(({ text }) => text).join(' and ') || 'its default metric';
  return evaluation('inconclusive', passed.observed, passed.checked, {
    value: passed.value,
    reason: `the autoscaler ${idle.name} read zero for ${metrics} at every decision, so its target had no effect. Check that the metric names the group at which the work waits`,
  });
};

const scalersIn = (nodes: readonly NodeGroup[] = []): readonly Scaler[] =>
  nodes.filter(({ model }) => model === autoscaler.name).map(scalerOf);

function scalerOf(group: NodeGroup): Scaler {
  const spec = structuredIn<Params['spec']>(group, 'spec');
  return {
    name: group.name,
    scaled: spec?.group ?? groupsNamed(group.params.group ?? false)[0],
    signals:
      spec?.tracked.map(({ signal }) => signal) ?? structuredIn<Params['metric']>(group, 'metric') ?? [],
  };
}
