/**
 * Retry budgets: limit the retries of a caller, so that they cannot multiply the load of a failing callee.
 *
 * Budgets as a share of calls follow Beyer et al., "Site Reliability Engineering", 2016, chapter 21. Token budgets
 * follow the standard retry mode of the AWS SDKs. Throttling follows gRFC A6, "gRPC Retry Design".
 */
import type { Allowance } from '../../analysis/record/allowance.js';
import type { Variant } from '../../language/variants.js';
import type { Budget as BudgetData, Cause } from '../../model/policy.js';

export const BUDGETS: readonly Variant[] = [
  { name: 'none', about: 'Retries are limited only by `attempts`.', example: 'none', arguments: {} },
  {
    name: 'share',
    about:
      'Limits retries to the given percentage of operations. With 10%, every ten operations earn one retry. At most `saved` unused retries accumulate.',
    example: 'share(10%)',
    arguments: {
      share: { kind: 'ratio', positive: true },
      saved: { kind: 'count', default: '10', positive: true },
    },
  },
  {
    name: 'tokens',
    about:
      'A token bucket with the given number of tokens. A retry costs `retry` tokens, or `timeout` tokens after a timeout, or `throttled` tokens after throttling. A successful retry returns its cost. A success without a retry adds `refund` tokens.',
    example: 'tokens(500)',
    arguments: {
      tokens: { kind: 'count', positive: true },
      retry: { kind: 'count', default: '5', positive: true },
      timeout: { kind: 'count', default: '10', positive: true },
      refund: { kind: 'count', default: '1' },
      throttled: { kind: 'count', or: 'same', default: 'same', positive: true },
    },
  },
  {
    name: 'throttling',
    about:
      'Retry throttling as in gRPC. Each retryable failure costs one token, and each success adds `ratio` tokens. A retry is sent only if more than half of the tokens remain after its backoff.',
    example: 'throttling(10, 0.1)',
    arguments: { tokens: { kind: 'count', positive: true }, ratio: { kind: 'number' } },
  },
];

/** The budget is counted in millionths of a retry, to avoid floating-point rounding errors. */
const ONE = 1_000_000;

export interface Budget {
  /** An operation begins. */
  began(): void;
  /** Pays for a retry and returns its cost; `undefined` if the budget is not sufficient. */
  take(cause: Cause): number | undefined;
  /** An attempt failed for a retryable cause. */
  failed?(): void;
  /** Whether a retry whose pause is over may be sent. */
  allows?(): boolean;
  /** Records a successful operation. `paid` is the cost of its last retry, or 0 if it was not retried. */
  succeeded(paid: number): void;
}

/** Creates a retry budget. Returns `undefined` if retries are not limited. */
export function createBudget(data: BudgetData, allowance: () => Allowance): Budget | undefined {
  if (data.kind === 'none') return undefined;
  if (data.kind === 'throttling') return throttling(data.tokens, data.ratio, allowance());
  if (data.kind === 'share') {
    const saved = new Balance(data.saved * ONE, allowance());
    const earned = Math.round(data.share * ONE);
    return { began: () => saved.add(earned), take: () => saved.take(ONE), succeeded() {} };
  }
  const { retry, timeout, refund, throttled = 'same' } = data;
  const costs: Partial<Record<Cause, number>> = {
    timeout,
    throttled: throttled === 'same' ? retry : throttled,
  };
  const balance = new Balance(data.tokens, allowance());
  return {
    began() {},
    take: (cause) => balance.take(costs[cause] ?? retry),
    succeeded: (paid) => balance.add(paid === 0 ? refund : paid),
  };
}

/**
 * Retry throttling as in grpc-js, including its rounding errors: five successes at 0.2 earn slightly over one token.
 */
function throttling(most: number, ratio: number, allowance: Allowance): Budget {
  const balance = new Balance(most, allowance, most / 2);
  return {
    began() {},
    take: () => 0,
    failed: () => balance.add(-1),
    allows: () => balance.tokens > most / 2,
    succeeded: () => balance.add(ratio),
  };
}

/** The tokens of a budget, which starts full. Retries stop when `usable` of them are spent. */
class Balance {
  tokens: number;

  constructor(
    private readonly most: number,
    private readonly allowance: Allowance,
    private readonly usable = most,
  ) {
    this.tokens = most;
    allowance.reset();
  }

  add(amount: number): void {
    const tokens = Math.max(0, Math.min(this.most, this.tokens + amount));
    if (tokens !== this.tokens) this.allowance.spent(Math.min(1, (this.most - tokens) / this.usable));
    this.tokens = tokens;
  }

  take(cost: number): number | undefined {
    if (this.tokens < cost) return undefined;
    this.add(-cost);
    return cost;
  }
}
