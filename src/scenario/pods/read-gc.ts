/** Reads the key `runtime.gc` of a node group. */

import type { Node } from '../../language/document.js';
import { printMemory } from '../../language/pod-quantity.js';
import type { Section } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import { MIB } from '../../sim/pods/collectors.js';
import { collectorOf, type GC, type GcSettings } from '../../sim/pods/gc-settings.js';
import { isExhausted } from '../../sim/pods/heap.js';
import type { MemoryUse } from '../../sim/pods/memory-use.js';
import type { ScenarioContext } from '../context.js';

/** The other settings of the group on which the collector depends. */
interface Around {
  readonly memory: MemoryUse | undefined;
  readonly memoryLimit: number | undefined;
}

const HEAP_MIN = 8 * MIB;

/** Returns `undefined` if a setting is missing or invalid. */
export function readGc(
  context: ScenarioContext,
  node: Node,
  read: Section<typeof GC>,
  { memory, memoryLimit }: Around,
): GcSettings | undefined {
  const { path } = read;
  const { like, heap, allocation } = read.values;
  if (like === undefined || allocation === undefined) return undefined;
  const collector = collectorOf({ like });
  const report = (key: keyof GcSettings, expected: string, hint: string) => {
    const at = read.node(key);
    context.report(at ?? node, join(path, key), { expected, received: at ? received(at) : 'nothing', hint });
    return undefined;
  };
  if (memory === undefined) {
    context.report(node, path, {
      expected: 'runtime.memory beside it, which is the live heap',
      received: 'no runtime.memory',
      hint: 'add memory: { base: 100Mi } under runtime, with the size of the heap after a full collection',
    });
    return undefined;
  }
  if (allocation === 0) return report('allocation', 'more than 0 bytes', 'remove gc if nothing is allocated');
  if (heap === undefined) {
    if (read.node('heap') !== undefined) return undefined;
    if (collector.defaultHeap === undefined)
      return report('heap', 'a heap limit such as 256Mi', `the default heap of ${like} was not measured`);
    if (memoryLimit === undefined)
      return report(
        'heap',
        'a heap limit such as 256Mi',
        'set it, or resources.limits.memory for its default',
      );
  } else if (heap < HEAP_MIN)
    return report('heap', 'at least 8Mi', 'a number without a unit is in bytes; write it as in 256Mi');
  else if (isExhausted({ collector, limit: heap }, memory.base))
    return report(
      'heap',
      `a heap with room for the ${printMemory(memory.base)} of runtime.memory.base`,
      'the process would be killed at its first request; raise the heap or lower the base',
    );
  return read.complete;
}
