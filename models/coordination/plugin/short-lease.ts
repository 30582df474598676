/** Warns about Kubernetes settings that client-go accepts, but with which a standby can take over from an active leader. */

import { SECOND } from '../../../src/model/index.js';
import type { WarningCheck } from '../../../src/plugin.js';
import { KUBERNETES, type Params } from '../locks/params.js';
import { locks } from '../locks.js';

export const shortLeaseWarnings: WarningCheck = ({ nodes }) =>
  nodes.flatMap(({ name, model, params }) => {
    const { like, lease, renewDeadline, retryPeriod } = params as unknown as Params;
    if (model !== locks.name || like !== KUBERNETES || lease >= renewDeadline + retryPeriod) return [];
    return {
      kind: 'short lease',
      group: name,
      lease_s: lease / SECOND,
      needs_s: (renewDeadline + retryPeriod) / SECOND,
    };
  });
