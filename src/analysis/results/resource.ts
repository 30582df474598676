/** The result for one resource of a run. */
import { flag, number, numberOrNull, record, text } from './definition.js';

export const resource = record(
  'A resource that queues or rejects work. Values are totals for the group, over all runs.',
  {
    group: text('The node group or client group that owns the resource.'),
    resource: text('Name of the resource, such as threads, connections to db, rate limit or queue.'),
    isStation: flag('Whether `rows` also contains the waiting times of this resource.'),
    offered_per_s: number('Rate at which work arrived.'),
    completed_per_s: number('Rate at which work completed.'),
    rejected_per_s: number('Rate at which work was rejected, was dropped or expired.'),
    queue: number('Mean queue length.'),
    utilisation: numberOrNull(
      'Utilisation, from 0 to 1. If it varies by node or key, the highest value is reported. Null for a queue without servers.',
    ),
    node: text('The busiest node, if the nodes of the group are loaded unevenly.').exactOptional(),
  },
);
