/** What one run tells about a system: figures of edges and nodes, critical paths, single operations, and the story. */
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

const part = oneOf(
  'queue: waiting at a node. pool: waiting for a connection. backoff: a pause before an attempt. silence: waiting for an answer that no node works on.',
  ['work', 'queue', 'pool', 'backoff', 'network', 'silence'],
);

const percentile = (name: string) =>
  record(`The ${name} of the latency. Failures count as slowest.`, {
    value_ms: numberOrNull('null if it is missing.'),
    missing: oneOf('Why there is no value.', ['too few', 'not answered']).exactOptional(),
  });

const metrics = {
  rate_per_s: number(
    'Calls of an edge, without the retries of its policy; requests that reach a node, with them.',
  ),
  failed: number(
    'Share that failed or got no answer, 0..1. Those that were cancelled, or still in progress at the end, are not failures.',
  ),
  degraded: number('Share that was answered by a fallback, here or further down.'),
  errors: list(
    'The most frequent errors first.',
    record('An error.', { error: text('Its text.'), count: count('How often it occurred.') }),
  ),
  p50: percentile('median'),
  p99: percentile('99th percentile'),
  mean_ms: number('Mean time until the end, whatever the outcome: the sum of the next four.'),
  waiting_ms: number('In queues of the node; for an edge also for a connection, and before retries.'),
  working_ms: number('At the node, outside its queues and calls.'),
  calling_ms: number('In calls that the node makes, and in fallbacks.'),
  network_ms: number('On the network, or waiting for an answer that was lost. 0 for a node.'),
};

const resource = record('Threads, cores, servers or connections, if their number is limited.', {
  name: text('Its name in the model, connections, or adaptive limit.'),
  size: count(
    'How many each node has, for an adaptive limit on average; 0 for a queue that the model keeps itself.',
  ),
  utilisation: number('Mean share in use, 0..1.'),
  saturation: number('Share of the time in which all were in use, as a mean over the nodes.'),
  queue: number('Mean number waiting, at all nodes together.'),
  queueMax: count('The longest queue at one node.'),
});

const edge = record('The calls from one group to another.', {
  from: text('Client group or node group.'),
  to: text('Node group.'),
  ...metrics,
  oneWay_per_s: number('Requests that are passed on, or sent without waiting for an answer.'),
  attempts_per_s: number('Attempts that were sent, with retries and hedges.'),
  attemptsFailed: number('Share of all attempts that failed, timed out, or were refused by breaker or pool.'),
  retriesPerCall: number('Mean number of retries, including calls that a model repeats after a failure.'),
  hedgesPerCall: number('Mean number of hedged requests.'),
  breakerOpen_s: numberOrNull('Time open or half-open, as a mean over the callers; null without a breaker.'),
  pool: resource.exactOptional(),
});

const served = {
  name: text('Of the group, or of the node.'),
  ...metrics,
  abandoned: number('Share of the working time for requests that a caller had given up when they ended.'),
  resources: list('Its limited resources.', resource),
};

const node = record('A node group that got requests or made calls.', {
  ...served,
  count: count('Number of its nodes.'),
  members: list(
    'Its nodes if there are several; of more than 12, those in which requests spent the most time.',
    record('A node.', served),
  ),
});

const path = record('The critical path of some operations: what their clients were waiting for.', {
  client: text('Client group.'),
  operation: text('The name of an operation, or all.'),
  among: oneOf('slowest: the slowest 1 % of the answered ones.', ['all', 'slowest', 'unanswered']),
  operations: count('Their number.'),
  mean_ms: number('Their mean duration, which is the sum of the hops.'),
  hops: list(
    'The longest first.',
    record('A hop.', {
      hop: text('Such as: queue for threads at shop.'),
      at: text('A node group, or an edge: shop → payments.'),
      part,
      mean_ms: number('Mean time on the critical path.'),
    }),
  ),
});

const span = record('A span.', {
  parent: count('Index of its parent; missing for the first.').exactOptional(),
  kind: oneOf('A call has attempts, an attempt visits to nodes, a visit steps and calls.', [
    'call',
    'attempt',
    'visit',
    'step',
  ]),
  name: text('What happens.'),
  node: text('Where it happens.'),
  start_ms: number('Since the start of the operation.'),
  duration_ms: number('Abandoned work can outlast its parent.'),
  outcome: oneOf('unfinished: it had no answer when the run ended.', [
    'ok',
    'degraded',
    'failed',
    'timeout',
    'cancelled',
    'unfinished',
  ]),
  error: text('Why it failed.').exactOptional(),
  critical: list(
    'When the span itself, and none of its children, was on the critical path.',
    record('A period.', { part, start_ms: number('As above.'), duration_ms: number('Its length.') }),
  ),
  omitted: count('Number of children that are left out.').exactOptional(),
});

const trace = record('One operation, hop by hop.', {
  client: text('Client group.'),
  operation: text('Its name.'),
  roles: list(
    'Why it was chosen. Median and p99 are within 0.8 % of that latency; unanswered operations rank last.',
    oneOf('A role.', ['median', 'p99', 'slowest', 'first failed']),
  ),
  start_s: number('When it began.'),
  spans: list('Parents before their children.', span),
});

const event = record('An event.', {
  time_s: number('When it began; a state is dated to about 1/240 of the run.'),
  until_s: number('When it ended, for a state that ended before the run did.').exactOptional(),
  kind: oneOf(
    'slow: the work of a node. full: a resource or pool. backlog: work that waits at a resource of a model. failing: the attempts of an edge. unanswered, degraded, delayed: the operations of clients.',
    [
      'fault',
      'load',
      'slow',
      'full',
      'backlog',
      'failing',
      'retries',
      'breaker',
      'unanswered',
      'degraded',
      'delayed',
      'unnoticed',
      'recovered',
      'not recovered',
    ],
  ),
  at: text('The group or edge; the nodes of a fault.'),
  text: text('In words.'),
  incidental: flag(
    'Present if it does not explain the symptom: a fault that is not the cause, or a resource that is merely busy.',
  ).exactOptional(),
});

export const system = record(
  'What foretell run, sweep and compare print about one run of a system. Figures leave out the warm-up, and have no intervals.',
  {
    seed: text('Seed of the run.'),
    findings: texts('What struck, what gave first, whether the system came back, and where the time goes.'),
    timeline: list('In order of time.', event),
    edges: list('In order of first use.', edge),
    nodes: list('In the order of the scenario.', node),
    paths: list('By client group and operation.', path),
    traces: list('By client group.', trace),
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
