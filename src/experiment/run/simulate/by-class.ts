/** Counts the operations of a client group without a history by the class of their key. */
import type { LiveMetrics } from '../../../analysis/metrics/live-metrics.js';
import type { Classifier } from '../../../language/keys/classes.js';
import type { Watch } from '../../../sim/workload/recorder.js';

/** Reports each operation to `watch`, and also to `byClass`, which receives the class as the name of the operation. */
export function alsoByClass(watch: Watch, byClass: LiveMetrics, classOf: Classifier): Watch {
  return {
    ok(f, from, now, key) {
      watch.ok(f, from, now, key);
      const name = classOf(key);
      if (name !== undefined) byClass.ok(name, from, now);
    },
    other(operation, now) {
      watch.other(operation, now);
      const name = classOf(operation.key);
      if (name !== undefined) byClass.other({ ...operation, f: name }, now);
    },
    flush() {
      watch.flush();
      byClass.flush();
    },
  };
}
