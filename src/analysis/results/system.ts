/** The analysis of one run of a system: metrics of edges and nodes, critical paths and traces. */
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
    'Calls per second, excluding retries. A call that tries several groups counts on the edge to each.',
  ),
  failed: number(
    'Share of the calls that failed, from 0 to 1. Calls that were cancelled or still in progress at the end do not count as failures.',
  ),
  degraded: number('Share of requests that were served by a fallback, here or in a dependency.'),
  errors: list(
    'The errors of the attempts, most frequent first.',
    record('An error.', {
      error: text('The error message.'),
      count: count('Number of times that the error occurred.'),
    }),
  ),
  p50: percentile('median'),
  p99: percentile('99th percentile'),
};

const resource = record('A resource that has a limited capacity, or at which work has waited.', {
  name: text('Name of the resource.'),
  size: numberOrNull(
    'Capacity per node. It is 1 for an adaptive limit, and null for a queue without servers.',
  ),
  utilisation: numberOrNull(
    'Mean share of the capacity that is in use at the busiest node or key, from 0 to 1. For memory, it is the highest share.',
  ),
  queue: number('Mean queue length, summed over the nodes.'),
  queueMax: number('The longest queue at one node.'),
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
});

const served = {
  name: text('Name of the group or node.'),
  rate_per_s: number('Arriving requests per second, including retries.'),
  resources: list('The resources, including the pools for calls to other groups.', resource),
};

const times = record('How the traced requests of the group spend their time.', {
  waiting_ms: number('Mean time in the node’s queues, or waiting for a lock or a commit.'),
  working_ms: number('Mean processing time at the node, excluding queues and calls.'),
  calling_ms: number('Mean time in the node’s own calls and fallbacks.'),
  abandoned: number(
    'The fraction of processing time that was wasted on requests whose caller had stopped waiting.',
  ),
});

const node = record('A group that received requests or has resources.', {
  ...served,
  times: times.exactOptional(),
  members: list(
    'The individual nodes, if the group has several. Only the 12 with the most requests are listed.',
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
  operations: count('Number of operations that the traced ones represent.'),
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

export const system = record(
  'The analysis of one run of a system, as printed by foretell run, sweep and compare. Metrics exclude the warm-up and have no confidence intervals.',
  {
    seed: text('Seed of the run.'),
    sampled: flag(
      'Present if only a sample of the operations was traced. The critical paths and the times of nodes are then estimates, and the example traces come from that sample. Rates, failures, retries, latencies and resources always cover every request.',
    ).exactOptional(),
    edges: list('The edges of the call graph (caller and callee pairs), in order of first use.', edge),
    nodes: list('The node groups and then the client groups, in scenario order.', node),
    paths: list(
      'The critical paths, by client group and operation. A run that does not fail has paths and traces only with a report or with --spans.',
      path,
    ),
    traces: list('Example traces, by client group.', trace),
    diagram: diagram.exactOptional(),
  },
);

export type System = TypeOf<typeof system>;
export type Part = TypeOf<typeof part>;
export type EdgeMetrics = TypeOf<typeof edge>;
export type NodeMetrics = TypeOf<typeof node>;
export type NodeTimes = TypeOf<typeof times>;
export type ResourceMetrics = TypeOf<typeof resource>;
export type CriticalPath = TypeOf<typeof path>;
export type SpanRow = TypeOf<typeof span>;
export type OperationTrace = TypeOf<typeof trace>;
