/**
 * Finds writes that took effect twice, because a client retried and the store did not deduplicate the request.
 *
 * The search uses the order of versions that stores reported, and covers only operations that are part of a failure.
 */

import { sameJson } from '../../../analysis/check/objects/value.js';
import { writtenBy } from '../../../analysis/check/sessions/history.js';
import type { Json, Operation } from '../../../analysis/history/history.js';
import { orderedVersions } from '../../../analysis/history/version-order.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import type { Owned } from '../../run/job.js';

/**
 * Describes a write that took effect twice. Returns an empty string if no such write concerns the operations in
 * `about`.
 */
export function describeDoubleWrite({ clients, orders }: RunRecord, about: readonly Owned[]): string {
  for (const order of orders)
    for (const { key, twice } of orderedVersions(order)) {
      const onKey = about.filter(({ operation }) => sameJson(operation.key ?? null, key));
      const value = twice.find((each) => onKey.some(({ operation }) => shows(operation, each)));
      if (value === undefined) continue;
      const writers = clients.flatMap(({ name, operations }) =>
        operations
          .filter((each) => sameJson(each.key ?? null, key) && sameJson(writtenBy(each) ?? null, value))
          .map(({ process }) => `${name}#${process}`),
      );
      // If two separate operations wrote this value, its second appearance is not a duplicate.
      if (writers.length !== 1) continue;
      return (
        `The write of ${JSON.stringify(value)} to key ${JSON.stringify(key)} by ${writers[0]} took effect twice: ` +
        `it was retried, and ${order.group} did not deduplicate it.`
      );
    }
  return '';
}

/** Whether the operation read or wrote the value. */
const shows = (operation: Operation, value: Json): boolean =>
  [
    writtenBy(operation) ?? null,
    operation.output,
    ...(Array.isArray(operation.output) ? operation.output : []),
  ].some((each) => sameJson(each, value));
