/** Reads the key `runtime.memory` of a node group. */
import type { Node } from '../../language/document.js';
import { readFields } from '../../language/section.js';
import { type MemoryUse, memoryUseFields } from '../../sim/pods/memory-use.js';
import type { ScenarioContext } from '../fields.js';

export function readMemoryUse(context: ScenarioContext, node: Node, path: string): MemoryUse {
  const { base = 0, perRequest = 0, leak } = readFields(context, node, path, memoryUseFields, node.offset).values;
  return { base, perRequest, leak };
}
