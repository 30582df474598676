/** The default of `runtime.memory.perWaiting`, which can decide an answer. */
import { printMemory } from '../../language/pod-quantity.js';
import { THREADS } from '../../sim/pods/resources.js';
import type { ModelOf } from '../defaults/balance.js';
import type { Unstated } from '../defaults/unstated.js';
import type { NodeGroup } from '../node-group.js';
import { visible } from '../read/params.js';

export function unstatedMemory({ name, params, runtime }: NodeGroup, modelOf: ModelOf): readonly Unstated[] {
  const { perRequest = 0, perWaiting } = runtime?.memory ?? {};
  if (perRequest === 0 || perWaiting !== undefined) return [];
  if (modelOf(name).resources?.(visible(params))[THREADS] === undefined) return [];
  const path = ['runtime', 'memory', 'perWaiting'];
  return [
    { section: 'nodes', group: name, path, text: printMemory(perRequest), watch: { kind: 'waiting memory' } },
  ];
}
