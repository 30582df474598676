/** The data of the system diagram: the groups of one run, the calls between them, and their load over time. */

import { factor } from './advice.js';
import {
  count,
  flag,
  list,
  number,
  numberOrNull,
  oneOf,
  record,
  type TypeOf,
  text,
  texts,
} from './definition.js';
import { phase } from './phases.js';

const windows = (what: string) => list(`${what} in each time window.`, number('A value.'));

const resource = record('A resource that queues or rejects work.', {
  name: text('Name of the resource.'),
  utilisation: numberOrNull(
    'Utilisation of the busiest node or key, from 0 to 1. Null for a queue without servers.',
  ),
  queue: number('Mean queue length, summed over the nodes.'),
  utilisations: windows('Utilisation'),
  queues: windows('Mean queue length'),
});

const place = record('The nodes of a group in one zone, or in a region but in none of its zones.', {
  region: text('The region.'),
  zone: text('The zone.').exactOptional(),
  count: count('Number of nodes at the start of the run.'),
  faults: list('The faults that hit all of these nodes.', count('An index in the list of faults.')),
});

const link = record('A relation without requests, as between an autoscaler and its group.', {
  from: text('The group that controls, names, looks up or runs on the other.'),
  to: text('The other group.'),
});

const group = record('A client group or a node group.', {
  name: text('Name of the group.'),
  kind: oneOf('The kind of component.', [
    'client',
    'balancer',
    'proxy',
    'service',
    'function',
    'consumer',
    'cache',
    'store',
    'queue',
    'log',
    'dns',
    'anycast',
    'controller',
    'machines',
  ]),
  count: count(
    'Number of nodes. It is 1 for a client group, and the largest number for a group that changes size.',
  ),
  countMin: count('For a group that changes size, the smallest desired number of nodes.').exactOptional(),
  places: list('Where the nodes are, if the group has a placement.', place).exactOptional(),
  throttled: number(
    'The share of the periods with work in which a node reached its CPU limit, unless it is 0.',
  ).exactOptional(),
  resources: list('The resources that were used.', resource),
});

const edge = record('The requests from one group to another.', {
  from: text('The calling group.'),
  to: text('The called group.'),
  isOneWay: flag('Whether all requests are forwarded, or sent without waiting for a response.'),
  rate_per_s: number('Rate of requests, excluding retries.'),
  retries_per_s: number('Rate of retries.'),
  failed: number('Share of the attempts that failed, from 0 to 1.'),
  p50_ms: numberOrNull('The median latency, if it was measured.'),
  p99_ms: numberOrNull('The 99th percentile of the latency, if it was measured.'),
  rates_per_s: windows('Rate of requests'),
  retryRates_per_s: windows('Rate of retries'),
  failures: windows('Share of the attempts that failed'),
});

const fault = record('A fault that had an effect.', {
  text: text('The fault as written in the scenario.'),
  kind: text('The kind of fault, such as crash.'),
  nodes: texts('The affected nodes.'),
  from_s: number('Start of the fault.'),
  to_s: number('End of the fault.'),
  isCause: flag('Whether reruns without the fault showed that it caused the failure.'),
});

const failure = record('The first expectation that failed.', {
  expectation: text(
    'The expectation as written in the scenario. Absent if the run fails only because a backlog grows.',
  ).exactOptional(),
  cause: list('The most direct cause that a change has confirmed, if any.', factor).exactOptional(),
});

export const diagram = record(
  'The data of the system diagram. Its values are those of one column of the table of phases.',
  {
    phase,
    step_s: number(
      'Length of a time window. Windows start at time 0. Sweeps and comparisons have no windows.',
    ),
    groups: list('The client groups, then the node groups, in scenario order.', group),
    edges: list('The edges.', edge),
    links: list('The links, if there are any.', link).exactOptional(),
    faults: list('The faults, in plan order.', fault),
    failure: failure.exactOptional(),
  },
);

export type Diagram = TypeOf<typeof diagram>;
export type DiagramGroup = TypeOf<typeof group>;
export type DiagramResource = TypeOf<typeof resource>;
export type DiagramEdge = TypeOf<typeof edge>;
export type DiagramFault = TypeOf<typeof fault>;
