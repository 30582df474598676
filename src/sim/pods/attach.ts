/**
 * Gives the nodes of a group what their keys `resources` and `runtime` call for.
 *
 * docs/contributing/pods.md lists the code of pods in all layers.
 */
import type { Group } from '../world/node.js';
import type { World } from '../world/world.js';
import { attachMemory } from './attach-memory.js';
import { Cpu } from './cpu.js';
import { attachGc } from './gc.js';
import { GroupHeaps } from './group-heaps.js';
import { heapSpecOf } from './heap.js';
import { CORES, CPU_LIMIT, type PodSpec, requestsOf, THROTTLED } from './resources.js';

/** Call it before the nodes start. A node whose CPU is not limited, shared or used by a collector gets none, and costs nothing. */
export function attachPods(world: World, group: Group, spec: PodSpec, sharesCores: boolean): void {
  const { kernel, nodes, meters, measures } = world;
  const limit = spec.resources?.limits.cpu ?? Infinity;
  const isTimeSliced = spec.runtime?.scheduling === 'time-slicing';
  const first = nodes[group.members[0]!]!;
  const hasCpu = limit < Infinity || isTimeSliced || sharesCores || spec.runtime?.gc !== undefined;
  const servers =
    (hasCpu ? group.model!.resources?.(first.ctx.params)[CORES]?.servers : undefined) ?? Infinity;
  const heap = heapSpecOf(spec, servers);
  const limits = { cpu: limit, memory: spec.resources?.limits.memory ?? Infinity };
  const heaps =
    heap &&
    new GroupHeaps(heap, limits, world.kernel, (node) =>
      world.recorder.gauge({ group: group.name, name: 'live heap', kind: 'memory' }, node, heap.limit),
    );
  attachMemory(world, group, spec, heaps);
  if (!hasCpu) return;
  const event = kernel.handler((id) => (nodes[id]!.cpu as Cpu).onTimer());
  kernel.describe(event, { describe: (id) => `the CPU of ${nodes[id]!.name} changes its speed` });
  const periodUsed = (isThrottled: boolean) => measures.note(group.name, THROTTLED, isThrottled);
  if (heaps !== undefined) attachGc(world, group, heaps);
  for (const id of group.members) {
    const node = nodes[id]!;
    const meter =
      limit < Infinity ? meters.of(node, { name: CPU_LIMIT, capacity: limit, isInternal: true }) : undefined;
    const settings = { limit, request: requestsOf(spec).cpu, sharedCores: isTimeSliced ? servers : Infinity };
    node.cpu = new Cpu({ kernel, timer: kernel.timer(event, id, 0), meter, periodUsed }, node, settings);
  }
}
