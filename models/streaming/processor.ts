/**
 * A stream processor that counts the events of each key in tumbling windows of event time. See
 * docs/components/kafka.md.
 *
 * Each node is one task. As in Flink, partitions are assigned to tasks statically, without a consumer group.
 */

import { type Context, duration, elapsed, type Model, pullsFrom, share } from '../../src/model/index.js';
import { rule } from '../kit/rule.js';
import { clusterAt } from './log/cluster.js';
import { checkUpstream } from './partition-reader.js';
import { ledgerOf } from './processor/ledger.js';
import { monitor } from './processor/monitor.js';
import { params } from './processor/params.js';
import { read } from './processor/read.js';
import type { Processor } from './processor/types.js';
import { newTask, type Task } from './processor/windows.js';

export const processor: Model<Processor> = {
  name: 'streaming/processor',
  about:
    'A stream processor that reads a log and counts the events of each key in tumbling windows of event time, with watermarks and checkpoints.',
  source:
    'Akidau et al., The Dataflow Model, VLDB 2015, §2.2 and §2.3; Carbone et al., State Management in Apache Flink, VLDB 2017, §3',
  leavesOut:
    'shuffles between tasks, joins, sliding and session windows, rescaling, the duration of checkpoints, transactional sinks, the latency and failures of the sink',
  operations: {},
  params,
  callees: ['named'],
  traits: [pullsFrom('upstream')],
  checkParams: (p, groupsOf) => [
    checkUpstream(groupsOf('upstream')),
    ...(['windowSize', 'idleness', 'checkpointInterval'] as const).map((time) =>
      rule(p[time] === 0, time, 'more than 0s'),
    ),
  ],
  measures: {
    completeness: share('events that are counted in their window’s result'),
    'result-delay': elapsed(duration('time from the end of a window to its result')),
  },
  resources: () => ({ task: { servers: 1, queueLimit: Infinity } }),
  sometimes: ['a late event is dropped', 'a checkpoint is restored'],
  monitor,
  init(checkpoint, ctx) {
    if (checkpoint !== undefined) ctx.sometimes('a checkpoint is restored');
    // The log may be declared after the processor, and then starts later.
    ctx.after(0, { kind: 'start' });
    return { task: (checkpoint as Task | undefined) ?? newTask([]), backlog: 0 };
  },
  on: {
    request: (_state, request, ctx) => ctx.fail(request, 'a stream processor serves no requests'),
    start(state, _message, ctx) {
      const { members, self } = ctx;
      const partitions = topicOf(ctx);
      ledgerOf(members).watch(partitions, ctx.params.windowSize);
      const own = partitions.filter((_, i) => members[i % members.length] === self);
      if (state.task.sources.length === 0) state.task = newTask(own.map(({ name }) => name));
      for (const source of own.keys()) ctx.after(0, { kind: 'read', source });
      checkpoint(state.task, ctx);
    },
    read: (state, { source }, ctx) => read(state, state.task.sources[source]!, ctx),
    checkpoint: ({ task }, _message, ctx) => checkpoint(task, ctx),
  },
};

function topicOf(ctx: Context<Processor>) {
  const brokers = ctx.controlPlane().nodesOf(ctx.groupName(ctx.params.upstream[0]!));
  return clusterAt(brokers)!.firstTopic;
}

function checkpoint(task: Task, ctx: Context<Processor>): void {
  ctx.persist(task);
  const partitions = new Map(topicOf(ctx).map((partition) => [partition.name, partition]));
  for (const { partition, offset } of task.sources)
    partitions.get(partition)!.retain(ctx.groupName(ctx.self), offset === 'earliest' ? 0 : offset);
  ctx.setTimer({ kind: 'checkpoint' }, ctx.params.checkpointInterval);
}
