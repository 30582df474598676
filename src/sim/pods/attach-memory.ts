/** Gives the nodes of a group their memory and their restarts, and collects what these have recorded. */

import { measuredPeriod } from '../../analysis/record/grid.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import { greatest } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import { scalable } from '../../model/control-plane.js';
import type { Defects } from '../deployments/defects.js';
import type { Group, Node } from '../world/node.js';
import { watchSteps } from '../world/step-watch.js';
import type { World } from '../world/world.js';
import type { GroupHeaps } from './group-heaps.js';
import { Headroom } from './headroom.js';
import { HeldWork } from './held-work.js';
import { Memory } from './memory.js';
import { memoryCourse, memoryResource, peaksOf } from './memory-usage.js';
import { bytesPerEntry, entryCounterOf, type MemoryUse } from './memory-use.js';
import { type PodSpec, THREADS } from './resources.js';
import { Restarts } from './restarts.js';

type Spec = PodSpec & { readonly versions?: readonly { readonly defects: Defects }[] | undefined };

/** Whether the processes of a group can end by themselves, and are then restarted. */
const hasRestarts = ({ runtime, versions = [] }: Spec): boolean =>
  runtime?.memory !== undefined || versions.some(({ defects }) => defects.crashAfter !== undefined);

/** Call it before the nodes start. */
export function attachMemory(world: World, group: Group, spec: Spec, heaps: GroupHeaps | undefined): void {
  if (!hasRestarts(spec)) return;
  const { kernel, nodes } = world;
  const use = spec.runtime?.memory;
  const limit = spec.resources?.limits.memory ?? Infinity;
  // The callers of a store address its nodes by their roles or keys, so they must keep all of them.
  const restarts = new Restarts(world, scalable.of(group.model) === true);
  group.restarts = restarts;
  const identity = (seed: string) => {
    const crashLoop = restarts.crashLoop();
    return ({ grid }: TimeSeries) => ({
      use: { group: group.name, seed, ...restarts.record(grid.duration), ...(crashLoop && { crashLoop }) },
    });
  };
  if (use === undefined) {
    world.podRecorders.push(identity);
    return;
  }
  world.work.held ??= new HeldWork(world.callers.calls);
  const event = kernel.handler((id) => (nodes[id]!.memory as Memory).onTimer());
  kernel.describe(event, { describe: (id) => `${nodes[id]!.name} may run out of memory` });
  const heapLimit = heaps?.spec.limit ?? Infinity;
  const isLimited = Math.min(limit, heapLimit) < Infinity;
  const threads = group.model!.resources?.(nodes[group.members[0]!]!.ctx.params)[THREADS];
  const settings = { ...use, limit, heapLimit, limitsThreads: Number.isFinite(threads?.servers) };
  const headroom = isLimited && use.perRequest > 0 ? new Headroom(world.recorder) : undefined;
  const all = group.members.map((id) => {
    const node = nodes[id]!;
    const gauge = world.recorder.gauge(
      { group: group.name, name: 'memory', kind: 'memory' },
      node.name,
      limit,
    );
    const memory = new Memory({ kernel, gauge, timer: kernel.timer(event, id, 0), headroom }, node, settings);
    node.memory = memory;
    return { node, memory };
  });
  countEntries(world, group, use);
  world.podRecorders.push((seed) => {
    const state = identity(seed);
    const leak = firstLeak(leaksOf(all, restarts), isLimited, spec);
    const waiting = all.reduce((most, { memory }) => Math.max(most, memory.mostWaiting()), 0);
    const heap = heaps?.record();
    const pauses = heaps?.paused(
      all.flatMap(({ node }) => node.gc?.pause() ?? []),
      heaps.pauses.slice(),
    );
    return (record) => {
      const room = headroom?.record(measuredPeriod(record.grid));
      const memory = {
        limit_bytes: limit < Infinity ? limit : null,
        ...memoryCourse(record, group.name),
        ...(leak && { leak }),
        ...(waiting > 0 && { waiting }),
        ...(room && { room }),
        ...(heap && { heap: { ...heap, peaks: peaksOf(record, group.name, 'live heap') } }),
      };
      return {
        use: { ...state(record).use, memory },
        ...(pauses && { pauses }),
        ...(limit < Infinity && { resource: memoryResource(record, group.name, limit) }),
      };
    };
  });
}

function firstLeak(leaks: ReturnType<typeof leaksOf>, isLimited: boolean, { versions }: Spec) {
  const first = greatest(leaks, ({ exhaustedAt, rate }) => (isLimited ? -exhaustedAt : rate));
  return (
    first && {
      node: first.node.name,
      ...(versions && { version: first.version }),
      bytes_per_s: first.rate * SECOND,
      exhausted_s: isLimited ? first.exhaustedAt / SECOND : null,
    }
  );
}

function countEntries({ nodes }: World, group: Group, use: MemoryUse): void {
  const bytes = bytesPerEntry(use, group.model!, nodes[group.members[0]!]!.ctx.params);
  if (bytes === 0) return;
  const countOf = entryCounterOf(group.model!)!;
  watchSteps(group, (id) => {
    const { state, memory } = nodes[id]!;
    if (state !== undefined) (memory as Memory).setEntries(countOf(state), bytes);
  });
}

/** The leaks whose end the run has not shown. A crash ends a process, but not the leak of a version that is still deployed. */
function leaksOf(all: readonly { node: Node; memory: Memory }[], restarts: Restarts) {
  const running = all.flatMap(({ node, memory }) => {
    const forecast = node.isListed && !restarts.wasKilled(node) ? memory.forecast() : undefined;
    return forecast === undefined ? [] : { node, ...forecast };
  });
  if (running.length > 0 || restarts.record().kills.some(({ cause }) => cause !== 'defect')) return running;
  const deployed = new Set(all.flatMap(({ node }) => (node.exists ? [node.version] : [])));
  return all.flatMap(({ node, memory }) => {
    const forecast = memory.interruptedForecast();
    const isDeployed = forecast !== undefined && (deployed.size === 0 || deployed.has(forecast.version));
    return isDeployed ? { node, ...forecast } : [];
  });
}
