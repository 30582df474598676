/** Claims about the isolation of transactions: one for each level, `shows` and `never-shows`. */
import { judgeAbsence, judgeLevel } from '../../analysis/check/isolation.js';
import { judgement } from '../../analysis/check/judgement.js';
import { ANOMALY_NAMES } from '../../analysis/check/transactions/anomalies.js';
import { type IsolationLevel, LEVELS, levelOf } from '../../analysis/check/transactions/levels.js';
import { MALFORMED } from '../../analysis/check/transactions/of-run.js';
import { fail, ok } from '../../language/expression.js';
import { didYouMean } from '../../language/suggest.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { type ClaimData, type ClaimWord, type Misuse, wholeGroup } from './claim.js';
import { transactionsAt, unseenWrites } from './client-claims.js';

export interface LevelClaim extends ClaimData {
  readonly kind: IsolationLevel | 'strict-serializable';
  readonly client: string;
}

export interface AnomalyClaim extends ClaimData {
  readonly kind: 'shows' | 'never-shows';
  readonly client: string;
  readonly anomaly: string;
}

const ABOUT: Partial<Record<LevelClaim['kind'], string>> = {
  'read-uncommitted': 'Transactions do not overwrite each other in a cycle (G0).',
  'read-committed': 'Transactions read no aborted or intermediate writes, and none in a cycle (G0, G1).',
  'repeatable-read':
    'Adya’s PL-2.99: serializable on single keys. PostgreSQL’s level of this name is snapshot-isolation.',
  'snapshot-isolation': 'Each transaction reads one snapshot, and no update is lost. Allows write skew.',
  serializable: 'Some serial order of the transactions explains all reads.',
  'strict-serializable': 'Serializable in an order that respects real time.',
};

/** The checker has no search for the others, which it knows only from the definitions of levels. */
const ANOMALIES = ANOMALY_NAMES.filter(
  (name) => !/^G-(cursor|monotonic|MSR|update)$|-cycle-exists$/.test(name),
);

const common = {
  groups: 'clients',
  groupOf: ({ client }: { readonly client: string }) => client,
  misuse,
  tells: 'operations',
  needs: [],
} as const;

const level = (name: LevelClaim['kind']): ClaimWord<LevelClaim> => ({
  ...common,
  name,
  about: ABOUT[name] ?? 'An isolation level, as Elle defines it.',
  example: `${name}(app)`,
  read: (subject) =>
    wholeGroup(subject, 'a client group') ?? ok({ kind: name, text: subject.text, client: subject.of }),
  judge: ({ client }, evidence) => judgeLevel(levelOf(name)!, client, evidence),
});

const readAnomaly =
  (kind: AnomalyClaim['kind']): ClaimWord<AnomalyClaim>['read'] =>
  ({ call, of, part = 'none', text }) =>
    ANOMALIES.includes(part)
      ? ok({ kind, text, client: of, anomaly: part })
      : fail(
          call.args[0]!,
          `an anomaly such as G0, G1a, G1b, G1c, G-single, G2-item, lost-update or write-skew, as in ${kind}(${of}.G1a)`,
          part,
          didYouMean(part, ANOMALIES),
        );

const neverShows: ClaimWord<AnomalyClaim> = {
  ...common,
  name: 'never-shows',
  about: 'Transactions show neither this anomaly nor a special case of it.',
  example: 'never-shows(app.lost-update)',
  read: readAnomaly('never-shows'),
  judge: ({ client, anomaly }, evidence) => judgeAbsence(anomaly, client, evidence),
};

const shows: ClaimWord<AnomalyClaim> = {
  ...common,
  name: 'shows',
  about: 'Transactions show this anomaly or a special case of it: in each run, or in some seed of a hunt.',
  example: 'shows(app.write-skew)',
  read: readAnomaly('shows'),
  judge({ client, anomaly }, evidence) {
    const absence = judgeAbsence(anomaly, client, evidence);
    const { verdict, observed, judged } = absence;
    if (verdict === 'inconclusive' || judged === 0 || observed === MALFORMED) return absence;
    if (verdict === 'fail') return judgement('pass', observed, judged);
    // It counts as nothing judged, so that a hunt goes on to the next seed.
    const reason = `no ${anomaly} in ${observed}`;
    return judgement('fail', reason, 0, { reason });
  },
};

/** Requires transactions whose reads show which write they saw. */
function misuse(_: unknown, group: Group, groups: Groups): Misuse | undefined {
  const { name, target, operations, transactions } = group;
  const expected = 'clients with transactions on lists or registers';
  if (operations !== undefined && transactions === undefined)
    return { word: name, expected, hint: 'add transactions: { txn: list-append }' };
  const numeric = transactionsAt(target, groups).find(({ data }) => data === 'numbers');
  if (numeric === undefined) return unseenWrites(group, groups);
  return {
    word: name,
    expected,
    hint: `${numeric.name} is on numbers; check it with an expectation about amounts`,
  };
}

export const ISOLATION_CLAIMS = [...LEVELS.map(level), level('strict-serializable'), shows, neverShows];
