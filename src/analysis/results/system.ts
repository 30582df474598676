/** The analysis of one run of a system: metrics of edges and nodes, critical paths, traces and the timeline. */
import {
  count,
  flag,
  list,
  mark,
  number,
  numberOrNull,
  oneOf,
  record,
  type TypeOf,
  text,
} from './definition.js';
import { diagram } from './diagram.js';

const part = oneOf(
  'Where the time is spent. "queue" is waiting for a resource of a node, "blocked" is waiting for a lock, a commit or another event, "pool" is waiting for a connection, and "backoff" is the pause before a retry. "silence" is waiting for a response that no node is working on.',
  ['work', 'queue', 'blocked', 'pool', 'backoff', 'network', 'silence'],
);

const percentile = (name: string) =>
  record(`The ${name} of the latency. Failed requests rank as slower than all successful requests.`, {
    value_ms: numberOrNull('The latency, or null if it is missing.'),
    missing: oneOf('Why there is no value.', ['too few', 'failed']).exactOptional(),
  });

const metrics = {
  rate_per_s: number(
    'For an edge, calls per second excluding retries. For a node, arriving requests per second including retries.',
  ),
  failed: number(
    'Share of requests that failed or got no response, from 0 to 1. Requests that were cancelled or still in progress at the end do not count as failures.',
  ),
  degraded: number('Share of requests that were served by a fallback, here or in a dependency.'),
  errors: list(
    'The errors, most frequent first.',
    record('An error.', {
      error: text('The error message.'),
      count: count('Number of times that the error occurred.'),
    }),
  ),
  p50: percentile('median'),
  p99: percentile('99th percentile'),
  mean_ms: number(
    'Mean duration regardless of outcome. It is the sum of waiting_ms, working_ms, calling_ms and network_ms.',
  ),
  waiting_ms: number(
    'Mean time in the node’s queues, or waiting for a lock or a commit. For an edge, this includes connection waits and retry backoff.',
  ),
  working_ms: number('Mean processing time at the node, excluding queues and calls.'),
  calling_ms: number('Mean time in the node’s own calls and fallbacks.'),
  network_ms: number('Mean time on the network or waiting for a lost response. Always 0 for a node.'),
};

const resource = record('Threads, cores, servers or connections, if their number is limited.', {
  name: text('Name of the resource: the name that the model uses, "connections" or "adaptive limit".'),
  size: count(
    'Capacity per node, averaged over time for an adaptive limit. It is 0 for a queue that the model manages itself.',
  ),
  utilisation: number('Mean share of the capacity that is in use, from 0 to 1.'),
  saturation: number('Share of the time in which the resource was fully used, averaged over the nodes.'),
  queue: number('Mean queue length, summed over the nodes.'),
  queueMax: count('The longest queue at one node.'),
});

const edge = record('The calls from one group to another.', {
  from: text('Client group or node group.'),
  to: text('Node group.'),
  ...metrics,
  oneWay_per_s: number('Rate of requests that are forwarded, or sent without waiting for a response.'),
  attempts_per_s: number('Rate of attempts, including retries and hedges.'),
  attemptsFailed: number('Share of all attempts that failed, timed out, or were refused by breaker or pool.'),
  retriesPerCall: number('Mean number of retries, including calls that a model repeats after a failure.'),
  hedgesPerCall: number('Mean number of hedged requests.'),
  breakerOpen_s: numberOrNull(
    'Time for which the breaker was open or half-open, averaged over the callers. Null if there is no breaker.',
  ),
  pool: resource.exactOptional(),
});

const served = {
  name: text('Name of the group or node.'),
  ...metrics,
  abandoned: number(
    'The fraction of processing time that was wasted on requests whose caller had stopped waiting.',
  ),
  resources: list('The resources of the node or group that have limited capacity.', resource),
};

const node = record('A node group that received requests or made calls.', {
  ...served,
  count: count('Number of nodes in the group.'),
  members: list(
    'The individual nodes, if the group has several. Only the 12 in which requests spent the most time are listed.',
    record('A node.', served),
  ),
});

const path = record('The critical path of some operations: what their clients were waiting for.', {
  client: text('Client group, or the stage at which a path from end to end ends.'),
  isEndToEnd: mark('Present if the path leads from an action to the end of the work that it caused.'),
  operation: text('The name of an operation, or all.'),
  among: oneOf(
    'Which operations the path covers. "slowest" selects the slowest 1 % of the successful operations.',
    ['all', 'slowest', 'failed'],
  ),
  operations: count('Number of operations.'),
  mean_ms: number('Mean duration of the operations, which is the sum of the hops.'),
  hops: list(
    'The hops, longest first.',
    record('A hop.', {
      hop: text('Description of the hop, such as queue for threads at shop.'),
      at: text('Where the hop occurs: a node group, or an edge such as shop → payments.'),
      part,
      mean_ms: number('Mean time on the critical path.'),
    }),
  ),
});

const span = record('A span.', {
  parent: count('Index of the parent span; absent for the root span.').exactOptional(),
  kind: oneOf(
    'The kind of span. A call consists of attempts. A visit is the handling of an attempt at one node, and consists of steps and further calls.',
    ['call', 'attempt', 'visit', 'step'],
  ),
  name: text('Name of the span.'),
  node: text('The node on which the span runs.'),
  start_ms: number('Start time, relative to the start of the operation.'),
  duration_ms: number('Duration of the span. Abandoned work can outlast its parent.'),
  outcome: oneOf(
    'The outcome of the span. "unfinished" means that there was no response by the end of the run.',
    ['ok', 'degraded', 'failed', 'timeout', 'cancelled', 'unfinished'],
  ),
  error: text('Why the span failed.').exactOptional(),
  critical: list(
    'The intervals in which the span itself, rather than one of its children, was on the critical path.',
    record('A period.', {
      part,
      start_ms: number('Start time, relative to the start of the operation.'),
      duration_ms: number('Length of the interval.'),
    }),
  ),
  omitted: count('Number of children that are left out.').exactOptional(),
});

const trace = record('One operation, hop by hop.', {
  client: text('Client group.'),
  operation: text('Name of the operation.'),
  stage: text('For a trace from end to end, the group at which it ends.').exactOptional(),
  roles: list(
    'Why the operation was chosen. The latency of a median or p99 trace is within 0.8 % of that percentile. Failed operations rank as slowest.',
    oneOf('A role.', ['median', 'p99', 'slowest', 'first failed']),
  ),
  start_s: number('Start time of the operation.'),
  spans: list('The spans of the trace. Each parent is listed before its children.', span),
});

const event = record('An event.', {
  time_s: number(
    'Start of the event. If the event is a lasting state, such as saturation, its start is accurate to about 1/240 of the run’s duration.',
  ),
  until_s: number('End of the state, if it ended before the run did.').exactOptional(),
  arrivals: record(
    'For events of client operations, the period in which the affected operations arrived. The times of the event itself are those at which they ended.',
    {
      time_s: number('Start of the period.'),
      until_s: number('End of the period, if the event ended before the run did.').exactOptional(),
    },
  ).exactOptional(),
  kind: oneOf(
    'The kind of event. "killed" means that processes run out of memory or crash by themselves. "no quorum" means that too few replicas are up and connected. "slow" means that a node processes slowly, "full" that a resource or pool is saturated, and "backlog" that a queue grows. "failing" means that calls between two groups fail. "failed", "degraded" and "delayed" mean that client operations fail, receive a fallback or slow down.',
    [
      'fault',
      'load',
      'killed',
      'no quorum',
      'slow',
      'full',
      'backlog',
      'failing',
      'retries',
      'breaker',
      'failed',
      'degraded',
      'delayed',
      'unnoticed',
      'recovered',
      'not recovered',
    ],
  ),
  at: text('The affected group or edge. For a fault, the affected nodes.'),
  text: text('The event as a sentence.'),
  nodes: count('The number of saturated nodes, if there are several.').exactOptional(),
  resource: text(
    'For "full" and "backlog", the name of the resource, as in the result’s resources.',
  ).exactOptional(),
  usage: record(
    'For "full" and "backlog", the use of the resource during the event, at the most saturated node.',
    {
      node: text('The most saturated node, unless all nodes are saturated.').exactOptional(),
      utilisation: number('Mean utilisation, from 0 to 1, rounded to whole percent.').exactOptional(),
      queueMax: count('The longest queue.').exactOptional(),
    },
  ).exactOptional(),
});

export const system = record(
  'The analysis of one run of a system, as printed by foretell run, sweep and compare. Metrics exclude the warm-up and have no confidence intervals.',
  {
    seed: text('Seed of the run.'),
    sampled: flag(
      'Present if the run was so long that time was broken down for only a sample of the requests. The hops of critical paths, waiting_ms, working_ms, calling_ms, network_ms, abandoned, and the timeline’s statements about working time are then estimates. Rates, failures, retries, latencies and resources always cover every request.',
    ).exactOptional(),
    timeline: list('The events, in time order.', event),
    edges: list('The edges of the call graph (caller and callee pairs), in order of first use.', edge),
    nodes: list('The node groups, in scenario order.', node),
    paths: list('The critical paths, by client group and operation.', path),
    traces: list('Example traces, by client group.', trace),
    diagram: diagram.exactOptional(),
  },
);

export type System = TypeOf<typeof system>;
export type Part = TypeOf<typeof part>;
export type EdgeMetrics = TypeOf<typeof edge>;
export type NodeMetrics = TypeOf<typeof node>;
export type SystemMetrics = Pick<EdgeMetrics, keyof typeof metrics>;
export type ResourceMetrics = TypeOf<typeof resource>;
export type CriticalPath = TypeOf<typeof path>;
export type SpanRow = TypeOf<typeof span>;
export type OperationTrace = TypeOf<typeof trace>;
export type TimelineEvent = TypeOf<typeof event>;
