/** The questions, with their right answers and their targets. */
import type { DesignResult } from '../../src/analysis/results/design.js';
import type { HuntResult } from '../../src/analysis/results/hunt.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { Result } from '../../src/analysis/results/result.js';
import type { SizingResult } from '../../src/analysis/results/sweep.js';
import {
  about,
  bottleneck,
  bound,
  type Check,
  design,
  limitOverlaps,
  noRecovery,
  partialWriteIsUnread,
  remedy,
  verdict,
  within,
} from './checks.js';

interface Results {
  readonly run: Result;
  readonly size: SizingResult;
  readonly limit: LimitResult;
  readonly report: DesignResult;
  readonly hunt: HuntResult;
}

interface Details {
  /** The scenario, from the root of the repository. By default, it is the file in this folder with the name of the row. */
  readonly file?: string;
  readonly options?: readonly string[];
  readonly bytesPerJobMax?: number;
  readonly seedsMin?: number;
}

export interface Row extends Details {
  readonly command: keyof Results;
  /** The elapsed time until the command ends, in the unit L. */
  readonly target: number;
  readonly problemsOf: Check<unknown>;
}

export const row = <C extends keyof Results>(
  command: C,
  target: number,
  checks: readonly Check<Results[C]>[],
  details: Details = {},
): Row => ({
  ...details,
  command,
  target,
  problemsOf: (result) =>
    result === undefined ? ['no result'] : checks.flatMap((check) => check(result as Results[C])),
});

export const WEB_STACK = 'scenarios/designs/web-stack.yaml';

const PASS = verdict('pass');
const FAIL = verdict('fail');
const WEB_STACK_LIMIT: readonly Check<LimitResult>[] = [
  ({ daily }) => within('the limit', daily?.peak, about(1270)),
  bottleneck('postgres', 'cores'),
];

export const ROWS: Readonly<Record<string, Row>> = {
  'catalog-10k': row('run', 1.4, [PASS, bound('p99(users)', 'pass', about(18))]),
  // The p99 is about 2.5 s. The range is wide, because a few exports decide it.
  'rare-exports': row('run', 3, [
    FAIL,
    bound('p99(users.page)', 'fail', [1500, 3500]),
    remedy('nodes.web.params.threads', '5'),
  ]),
  'nightly-invoices': row('run', 6, [PASS, bound('lag(jobs)', 'pass', about(42 * 60_000))]),
  'slow-answers': row('run', 1.4, [PASS]),
  'raft-ten-seconds': row('run', 3, [PASS, bound('p99(app)', 'pass', about(10))]),
  // The peak needs 6.25 nodes at the target of 60 %. Six are 62.5 % busy, which is within the autoscaler's tolerance of 10 %.
  'whole-day': row('run', 20, [
    PASS,
    ({ sizes }) => within('the peak size', sizes?.find(({ group }) => group === 'api')?.peak, [6, 7]),
  ]),
  'kafka-outage': row('run', 20, [PASS, bound('lag(enricher)', 'pass', [120_000, 135_000])], {
    bytesPerJobMax: 600e6,
  }),
  failover: row('run', 4, [
    FAIL,
    bound('availability(users.order)', 'fail', [0.89, 0.91]),
    bound('availability(users.list)', 'pass'),
  ]),
  // A limit of 50 is known to pass. Any other confirmed limit is right too.
  'retry-storm': row('run', 4, [FAIL, noRecovery, remedy('nodes.inventory.params.queueLimit')]),
  'size-cache': row('size', 2, [({ answer }) => within('the size', answer?.number, about(225_000))], {
    options: ['--vary', 'nodes.cache.params.capacity=50k..1M'],
  }),
  'limit-payments': row('limit', 3, [
    limitOverlaps([145, 148]),
    ({ load }) => within('the recommended load', load?.held, [138, 148]),
    bottleneck('app', 'threads'),
  ]),
  'report-booking': row('report', 10, [
    design(({ load }) => within('the limit', load?.held, about(1050)), bottleneck('mailer')),
  ]),
  'monthly-slo': row('run', 4, [PASS, bound('availability(users)', 'pass', [0.99994, 0.99998])]),
  'hunt-quorum': row('hunt', 4, [FAIL, partialWriteIsUnread]),
  'hunt-raft': row('hunt', 10, [PASS]),

  'readme-run': row('run', 1.2, [PASS], { file: WEB_STACK, seedsMin: 10 }),
  'readme-failing-run': row(
    'run',
    3.4,
    [FAIL, bound('p99(users)', 'fail'), remedy('nodes.postgres.params.cores', '5')],
    { file: WEB_STACK, options: ['--set', 'clients.users.arrivals=daily(480/s, peak=3, at=20:00)'] },
  ),
  'readme-size': row('size', 2, [({ answer }) => within('the size', answer?.number, [4, 4])], {
    file: WEB_STACK,
    options: ['--vary', 'nodes.postgres.count=3..5', '--slo', 'p99(users) < 100ms in every 10s'],
  }),
  'readme-limit': row('limit', 3.4, WEB_STACK_LIMIT, { file: WEB_STACK }),
  'readme-report': row('report', 8, [design(...WEB_STACK_LIMIT)], { file: WEB_STACK }),
};
