/** The compiled form of the steps that occupy a resource for some time. */
import type { Draw } from '../../model/params.js';
import type { RunStep } from './execution.js';

/** Returns a step that queues a job at the resource and waits for its completion. */
export function workAt(resource: string, duration: Draw): RunStep {
  // All requests share this object, because the node reads it before any other step runs.
  const wait = { kind: 'serve' as const, resource, duration: Number.NaN, options: undefined };
  return () => {
    wait.duration = duration();
    return wait;
  };
}
