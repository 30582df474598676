/** Explains a stale read by the write of a migration that put the old value into the new store. */

import { type Explainer, eventsOf } from '../../../src/plugin.js';
import { formatInstant, jsonKey } from '../../../src/plugin-private.js';
import { overwrites } from '../migration/copy.js';

export const overwrittenRows: Explainer = {
  needs: [overwrites],
  staleRead({ read, missed }, record) {
    const found = eventsOf(record, overwrites).findLast(
      ({ at, event: { key, value, took, isConfirmed } }) =>
        jsonKey(key) === jsonKey(read.key ?? null) &&
        jsonKey(value) === jsonKey(read.output) &&
        at - took < read.completedAt! &&
        // An unconfirmed write can still take effect later.
        (at > missed.invokedAt || !isConfirmed),
    );
    if (found === undefined) return '';
    const { at, node, event } = found;
    return ` The ${event.by} at ${node} sent the old value to the new store at ${formatInstant(at - event.took)}, without a version, and raced with the newer write.`;
  },
};
