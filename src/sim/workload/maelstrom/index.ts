/** Maelstrom's workloads by their names. */
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Policy } from '../../../model/policy.js';
import { CLIENT_DEFAULTS } from '../../calls/defaults.js';
import { broadcast, gCounter, gSet, pnCounter } from './eventual.js';
import { kafka } from './kafka.js';
import { echo, linKv, txnListAppend, txnRwRegister, uniqueIds } from './requests.js';
import type { Workload } from './workload.js';

const BY_NAME = {
  echo,
  'unique-ids': uniqueIds,
  broadcast,
  'g-set': gSet,
  'g-counter': gCounter,
  'pn-counter': pnCounter,
  kafka,
  'lin-kv': linKv,
  'txn-list-append': txnListAppend,
  'txn-rw-register': txnRwRegister,
};

export type WorkloadName = keyof typeof BY_NAME;

export const WORKLOADS: Readonly<Record<WorkloadName, Workload>> = BY_NAME;

export const WORKLOAD_NAMES = Object.keys(WORKLOADS) as readonly WorkloadName[];

/** Each client of Maelstrom talks to one node. */
export const WORKLOAD_POLICY: Policy = {
  ...CLIENT_DEFAULTS,
  timeout: 5 * SECOND,
  balance: { kind: 'pinned' },
};

/** The time between the end of the faults and the final reads. */
export const RECOVERY: Duration = 10 * SECOND;
