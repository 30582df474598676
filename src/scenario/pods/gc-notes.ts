/** Says how far the costs of garbage collection in a scenario rest on measurements. */
import type { Assumption } from '../../analysis/results/assumption.js';
import type { Warning } from '../../analysis/warnings.js';
import { printMemory } from '../../language/pod-quantity.js';
import { MEASURED_HEAP, MIB } from '../../sim/pods/collectors.js';
import { collectorOf } from '../../sim/pods/gc-settings.js';
import { heapLimitOf } from '../../sim/pods/heap.js';
import type { Scenario } from '../scenario.js';

/** A larger heap gets a warning. */
const HEAP_TRUSTED_MAX = 4 * MEASURED_HEAP;

const MEASURED = `only small heaps (${printMemory(MEASURED_HEAP)}) were measured`;

export const gcOmissions = ({ nodes }: Scenario): Assumption[] =>
  Array.from(new Set(nodes.flatMap(({ runtime }) => runtime?.gc?.like ?? [])), (like) => ({
    topic: like,
    lines: [`the behaviour of large heaps, because ${MEASURED}`, collectorOf({ like }).leavesOut],
    isOmission: true,
  }));

export const gcWarnings = ({ nodes }: Scenario): Warning[] =>
  nodes.flatMap((group) => {
    const heap = heapLimitOf(group) ?? 0;
    return heap > HEAP_TRUSTED_MAX
      ? {
          kind: 'large heap',
          group: group.name,
          heap_bytes: Math.round(heap / MIB) * MIB,
          measured_bytes: MEASURED_HEAP,
        }
      : [];
  });
