/**
 * Documentation of the keywords in expressions, for editors and the language reference.
 *
 * A test checks that each example uses the keyword that it documents.
 */

import { ARRIVALS } from '../../language/arrivals/index.js';
import { DISTRIBUTION_SYNTAX } from '../../language/distributions/index.js';
import { KEY_CHOICES } from '../../language/keys/index.js';
import type { Keyword } from '../../language/keyword.js';
import { PARTITIONS } from '../../language/selectors/partition.js';
import { SELECTORS } from '../../language/selectors/selector.js';
import { withDefaults } from '../../language/variants.js';
import { BACKOFFS } from '../../sim/calls/backoff.js';
import { BALANCES } from '../../sim/calls/balance.js';
import { BREAKERS } from '../../sim/calls/breaker.js';
import { BUDGETS } from '../../sim/calls/budget.js';
import { CONNECTIONS } from '../../sim/calls/connection.js';
import { EJECTS } from '../../sim/calls/eject.js';
import { FALLBACKS } from '../../sim/calls/fallback.js';
import { HEDGES } from '../../sim/calls/hedge.js';
import { LIMITS } from '../../sim/calls/limit.js';
import { PREFERS } from '../../sim/calls/locality.js';
import { PACES } from '../../sim/calls/pace.js';
import { LIKES } from '../../sim/calls/programs.js';
import { PUSHBACKS } from '../../sim/calls/pushback.js';
import { RESOLVES } from '../../sim/calls/resolve.js';
import { RETRY_RULES } from '../../sim/calls/retry-rule.js';
import { STEPS } from '../../sim/steps/index.js';
import { TRANSACTIONS } from '../../sim/workload/transaction-kinds/index.js';
import { EXPECTATIONS } from '../expectations/index.js';

interface Kind {
  readonly about: string;
  readonly keywords: readonly Keyword[];
  /** The JSON Schema types of the expression. The default is a string or a number. */
  readonly type?: readonly string[];
}

const distribution = {
  about:
    'A random value, drawn again for each use. A plain value, such as 5ms, is a constant. You can add a constant to a distribution, as in 75ms + exponential(5ms). Arguments can be positional or named.',
  keywords: DISTRIBUTION_SYNTAX,
};

const arrivals = {
  about: 'The process that determines when operations start. Rates apply to the client group as a whole.',
  keywords: ARRIVALS,
};

const keys = { about: 'The distribution from which each operation picks its key.', keywords: KEY_CHOICES };

const selector: Kind = {
  about:
    'A selector picks nodes at the moment it is used, such as the start of a fault. A list such as [db/1, db/3] combines several selectors.',
  keywords: SELECTORS,
};

const partition: Kind = {
  about:
    'A partition defines which nodes cannot reach each other. Its arguments are node selectors. Clients can still reach all nodes, unless the partition names the clients.',
  keywords: PARTITIONS,
};

const expectation: Kind = {
  about:
    'An expectation is a property of the run, such as linearizability, or a bound (<, <=, > or >=) on a metric. In the examples, app is a client group, and db and server are node groups. Write app.write to select one operation. A bound on clients may end in "during faults" or "outside faults".',
  keywords: EXPECTATIONS,
};

const step: Kind = {
  about:
    'Steps describe how a service handles a request, and run in order. Some steps are simple, such as compute 3ms, and some contain other steps, such as if failed: [ … ]. The service responds with the result of its last call. A failed call ends the operation, unless an `if failed` step follows it directly. If an earlier call has already changed data, the outcome of the operation is reported as unknown.',
  keywords: STEPS,
  type: ['string', 'object', 'array'],
};

/** The keywords of call policies, by policy key. */
const policies = {
  like: {
    about:
      'A preset that imitates a real client library. A name without a version selects the newest version. The command foretell models NAME shows the policy of a library, how its options translate, and which features are not modelled.',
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
      'When to send the same request to another member before the first has responded. If a call has a fixed target, as in the step call every, the hedged request goes to the same node.',
    keywords: withDefaults(HEDGES),
  },
  breaker: { about: 'When to stop calling a failing callee temporarily.', keywords: withDefaults(BREAKERS) },
  limit: { about: 'How many calls may be in flight concurrently.', keywords: withDefaults(LIMITS) },
  connection: { about: 'What connections cost, and when they close.', keywords: withDefaults(CONNECTIONS) },
  balance: { about: 'Which member of a group gets the request.', keywords: withDefaults(BALANCES) },
  prefer: { about: 'Whether a caller uses the nearest nodes first.', keywords: withDefaults(PREFERS) },
  resolve: { about: 'When a caller looks a name up again.', keywords: withDefaults(RESOLVES) },
  eject: {
    about: 'When to take a failing member out of rotation temporarily.',
    keywords: withDefaults(EJECTS),
  },
  fallback: { about: 'The response to use if the call fails.', keywords: withDefaults(FALLBACKS) },
};

export const EXPRESSION_KINDS: Readonly<Record<string, Kind>> = {
  distribution,
  arrivals,
  keys,
  transaction: {
    about: 'The reads and writes that a client transaction performs.',
    keywords: withDefaults(TRANSACTIONS),
  },
  selector,
  partition,
  expectation,
  step,
  ...policies,
};
