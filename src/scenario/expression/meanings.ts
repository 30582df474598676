/**
 * Documentation of the words in expressions, for editors and the language reference.
 *
 * A test checks that each kind's words match its examples.
 */

import { ARRIVALS } from '../../language/arrivals/index.js';
import { DISTRIBUTIONS } from '../../language/distributions/index.js';
import { KEY_CHOICES } from '../../language/keys/index.js';
import type { Keyword } from '../../language/keyword.js';
import { PARTITIONS } from '../../language/selectors/partition.js';
import { SELECTORS } from '../../language/selectors/selector.js';
import { withDefaults } from '../../language/variants.js';
import { BACKOFFS } from '../../sim/calls/backoff.js';
import { BALANCES } from '../../sim/calls/balance.js';
import { BREAKERS } from '../../sim/calls/breaker.js';
import { BUDGETS } from '../../sim/calls/budget.js';
import { EJECTS } from '../../sim/calls/eject.js';
import { FALLBACKS } from '../../sim/calls/fallback.js';
import { HEDGES } from '../../sim/calls/hedge.js';
import { LIMITS } from '../../sim/calls/limit.js';
import { PACES } from '../../sim/calls/pace.js';
import { LIKES } from '../../sim/calls/programs.js';
import { PUSHBACKS } from '../../sim/calls/pushback.js';
import { RETRY_RULES } from '../../sim/calls/retry-rule.js';
import { STEPS } from '../../sim/steps/index.js';
import { TRANSACTIONS } from '../../sim/workload/transaction-kinds/index.js';
import { EXPECTATIONS } from '../expectations/index.js';

interface Kind {
  readonly about: string;
  readonly keywords: readonly Keyword[];
  /** Its type in YAML, if not a string. */
  readonly type?: readonly string[];
}

const distribution = {
  about:
    'A random value, drawn again for each use. A value alone, such as 5ms, is a constant. A sum adds a constant: 75ms + exponential(5ms). Arguments go by position or by name.',
  keywords: DISTRIBUTIONS,
};

const arrivals = {
  about: 'When operations arrive, for the whole client group together.',
  keywords: ARRIVALS,
};

const keys = { about: 'Which key an operation uses.', keywords: KEY_CHOICES };

const selector: Kind = {
  about: 'Nodes, selected at the moment when they are needed. A list such as [db/1, db/3] joins several.',
  keywords: SELECTORS,
};

const partition: Kind = {
  about:
    'Which nodes cannot reach each other. Clients reach all nodes, unless the partition names the clients. The arguments are nodes.',
  keywords: PARTITIONS,
};

const expectation: Kind = {
  about:
    'Something that must hold: a property of what clients observed, or a bound (< <= > >=) on a metric. In the examples app is a client group, db and server are node groups. (app.write) selects one operation. Bounds on clients may end in "during faults" or "outside faults".',
  keywords: EXPECTATIONS,
};

const step: Kind = {
  about:
    'What a service does, in order: steps such as compute 3ms, and steps that contain others, such as if failed: [ … ]. The response is that of the last call. A failed call ends the operation, unless the next step is if failed; if an earlier call has changed something, the outcome is reported as unknown.',
  keywords: STEPS,
  type: ['string', 'object', 'array'],
};

/** The words of policies, by the key whose values they are. */
const policies = {
  like: {
    about:
      'Real client libraries. A name without a version means the newest. foretell models NAME shows the policy of one, how to write its options, and what is left out.',
    keywords: LIKES,
  },
  retry: { about: 'Which failures are retried.', keywords: withDefaults(RETRY_RULES) },
  backoff: { about: 'How long to wait before the next attempt.', keywords: withDefaults(BACKOFFS) },
  pushback: {
    about: 'What to do when a server requests a pause before the next attempt, as with Retry-After.',
    keywords: withDefaults(PUSHBACKS),
  },
  budget: { about: 'A limit on the number of retries.', keywords: withDefaults(BUDGETS) },
  pace: { about: 'A limit on the rate of attempts.', keywords: withDefaults(PACES) },
  hedge: {
    about:
      'When to send the same request to another member before the first has responded. A call to a single node, as in call every, is hedged to that same node.',
    keywords: withDefaults(HEDGES),
  },
  breaker: { about: 'When to stop sending requests for a while.', keywords: withDefaults(BREAKERS) },
  limit: { about: 'How many calls may be in flight at once.', keywords: withDefaults(LIMITS) },
  balance: { about: 'Which member of a group gets the request.', keywords: withDefaults(BALANCES) },
  eject: { about: 'When a member that fails gets no requests for a while.', keywords: withDefaults(EJECTS) },
  fallback: { about: 'The substitute response when the call fails.', keywords: withDefaults(FALLBACKS) },
};

export const EXPRESSION_KINDS: Readonly<Record<string, Kind>> = {
  distribution,
  arrivals,
  keys,
  transaction: { about: 'What a transaction of clients does.', keywords: withDefaults(TRANSACTIONS) },
  selector,
  partition,
  expectation,
  step,
  ...policies,
};
