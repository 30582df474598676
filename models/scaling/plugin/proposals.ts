/** Proposes changes to an autoscaler that involve several of its parameters. */

import type { Proposer } from '../../../src/plugin.js';
import { groupsNamed, queuesBefore } from '../../../src/plugin-private.js';
import { autoscaler } from '../autoscaler.js';

const QUEUE_TARGET = '5 per node';
const THREADS_TARGET = '70%';

const FACTORS = [1.1, 1.25, 1.5, 2, 3, 4];

/** A minimum beyond the present maximum, which has to rise with it. */
export const higherBounds: Proposer = ({ nodes }) =>
  nodes.flatMap(({ name, model, params }) => {
    const max = Number(params.max);
    if (model !== autoscaler.name || !Number.isFinite(max)) return [];
    const group = groupsNamed(params.group!)[0]!;
    return [...new Set(FACTORS.map((factor) => Math.ceil(factor * max)))].map((size) => ({
      group,
      role: 'hardware',
      factor: size / max,
      against: ['overload'],
      subject: `the number of nodes that ${name} keeps for ${group}`,
      label: `raise the min and the max of ${name} to ${size}`,
      set: {
        [`nodes.${name}.params.min`]: `${size}`,
        [`nodes.${name}.params.max`]: `${size}`,
        [`nodes.${group}.count`]: `${size}`,
      },
    }));
  });

/** A further metric: the length of a queue that feeds the group, or its busy threads. */
export const furtherMetrics: Proposer = (scenario) =>
  scenario.nodes.flatMap(({ name, model, params }) => {
    if (model !== autoscaler.name || writtenIn(params.target) === undefined) return [];
    const group = groupsNamed(params.group!)[0]!;
    const metrics = [writtenIn(params.metric) ?? `cpu(${group})`].flat();
    const threads = Number(scenario.nodes.find((each) => each.name === group)!.params.threads);
    const further = queuesBefore(scenario, group).map((queue) => [`queue(${queue})`, QUEUE_TARGET]);
    if (threads < Infinity) further.push([`utilisation(${group}.threads)`, THREADS_TARGET]);
    return further
      .filter(([metric]) => !metrics.includes(metric!))
      .map(([metric, target]) => ({
        group: name,
        role: 'setting',
        against: ['overload', 'latency', 'errors'],
        subject: `the metric on which ${group} is scaled`,
        label: `also scale ${group} on ${metric}`,
        set: {
          [`nodes.${name}.params.metric`]: `[${[...metrics, metric].join(', ')}]`,
          [`nodes.${name}.params.target`]: `[${[writtenIn(params.target), target].flat().join(', ')}]`,
        },
      }));
  });

const writtenIn = (setting: unknown) => (setting as { written?: string | string[] }).written ?? undefined;
