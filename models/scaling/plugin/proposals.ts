/** Proposes a further metric for an autoscaler: the length of a queue that feeds the group, or its busy threads. */
import { groupsNamed, type Proposer, queuesBefore } from '../../../src/plugin.js';
import { autoscaler } from '../autoscaler.js';

const QUEUE_TARGET = '5 per node';
const THREADS_TARGET = '70%';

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
