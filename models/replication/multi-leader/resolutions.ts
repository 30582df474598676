/** Selects the implementation of conflict resolution for the parameters. */

import type { Json, RequestSpec } from '../../../src/model/index.js';
import { crdtCounter, crdtList, crdtRegister, crdtSet } from './crdts.js';
import { lastWriteWins } from './last-write-wins.js';
import { changed, mergedValue } from './plain.js';
import type { Prepared, Resolution, Resolve, Ticket } from './resolution.js';
import type { Op, Params } from './types.js';

export const resolutionOf: Resolve = ({ conflicts, object }) => {
  if (conflicts === 'lww') return lastWriteWins(object);
  if (conflicts === 'merge') return mergedSiblings(object);
  return CRDTS[object];
};

const CRDTS: Readonly<Record<Params['object'], Resolution<unknown, unknown>>> = {
  register: crdtRegister,
  counter: crdtCounter,
  set: crdtSet,
  'list-append': crdtList,
};

/** The values of all concurrent writes. */
type Siblings = readonly Json[];

/**
 * Siblings with a merge function: concurrent values are all kept, and reads return them merged. The next write has seen
 * them all and replaces them (DeCandia et al., "Dynamo", SOSP 2007, §4.4; its shopping cart corresponds to the set
 * here, where removed elements may reappear).
 */
function mergedSiblings(object: Params['object']): Resolution<Siblings, Json> {
  const read = (siblings: Siblings): Json => mergedValue(object, siblings);
  return {
    empty: [],
    prepare: (siblings: Siblings, request: RequestSpec, { random }: Ticket): Prepared<Json> =>
      changed(object, read(siblings), request, random),
    apply: (_siblings: Siblings, _op: Op, heads: readonly Op[]): Siblings =>
      heads.map(({ effect }) => effect as Json),
    read,
  };
}
