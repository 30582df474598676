/** Selects the implementation of conflict resolution for the parameters. */
import { crdtCounter, crdtList, crdtRegister, crdtSet } from './crdts.js';
import { lastWriteWins } from './last-write-wins.js';
import { mergedSiblings } from './merged-siblings.js';
import type { Resolution, Resolve } from './resolution.js';
import type { Params } from './types.js';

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
