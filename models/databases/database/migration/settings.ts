/** The parameter `migration`: a schema change of one table, and the backfill of its rows. */
import { type Duration, type Given, MICROSECOND, SECOND, structured } from '../../../../src/model/index.js';
import { countIn, durationOr, optional } from '../../../kit/engine/settings.js';
import { OPERATIONS } from '../../../kit/transactions/requests.js';

/** Times are in ns. */
export interface MigrationSettings {
  /** The operations that use the table, or `undefined` for all. */
  readonly table: readonly string[] | undefined;
  readonly alter: Alter | undefined;
  readonly backfill: Backfill | undefined;
}

export interface Alter {
  /** The time for which the statement runs once it has its lock. */
  readonly time: Duration;
  readonly lockTimeout: Duration;
  /** The pause between a lock timeout and the next attempt. */
  readonly retryAfter: Duration;
}

export interface Backfill {
  /** The table holds the keys from 0 to `rows` - 1. */
  readonly rows: number;
  readonly batch: number;
  /** The time of one row on a core of the primary, and in the replay of a replica. */
  readonly perRow: Duration;
  readonly applyPerRow: Duration;
  /** The pause between two batches. */
  readonly pause: Duration;
  readonly commit: (typeof COMMITS)[number];
}

const COMMITS = ['each-batch', 'once', 'with-alter'] as const;
const ROWS_MAX = 1e12;

export const migration = structured(
  'A change of one table, which the fault `migrate` starts, such as `{ table: [read, write], alter: { time: 5ms, lockTimeout: 1s }, ' +
    'backfill: { rows: 1M, batch: 1000, perRow: 20us, pause: 50ms } }`. See docs/components/databases.md',
  readMigration,
  'mapping',
);

function readMigration(given: Given): MigrationSettings {
  given.fields(['table', 'alter', 'backfill']);
  const alter = optional(given.get('alter'), undefined, readAlter);
  const backfill = optional(given.get('backfill'), undefined, readBackfill);
  if (alter === undefined && backfill === undefined) given.fail('a mapping with alter, backfill or both');
  if (alter === undefined && backfill?.commit === 'with-alter')
    given.get('backfill').get('commit').fail('each-batch or once, because the migration has no alter');
  return { table: optional(given.get('table'), undefined, readTable), alter, backfill };
}

function readTable(given: Given): readonly string[] {
  const names = given.items().map((each) => each.operation(Object.keys(OPERATIONS)));
  return names.length > 0 ? names : given.fail('the operations that use the table, such as [read, write]');
}

function readAlter(given: Given): Alter {
  given.fields(['time', 'lockTimeout', 'retryAfter']);
  const timeout = given.get('lockTimeout');
  const retry = given.get('retryAfter');
  const lockTimeout = timeout.json === 'unlimited' ? Infinity : durationOr(timeout, Infinity);
  if (lockTimeout === 0) timeout.fail('more than 0s', 'write unlimited for a statement that never gives up');
  return { time: given.get('time').quantity('duration'), lockTimeout, retryAfter: durationOr(retry, SECOND) };
}

function readBackfill(given: Given): Backfill {
  given.fields(['rows', 'batch', 'perRow', 'applyPerRow', 'pause', 'commit']);
  const perRow = given.get('perRow').quantity('duration');
  if (perRow < MICROSECOND / 10) given.get('perRow').fail('at least 100ns');
  return {
    rows: given.get('rows').count(1, ROWS_MAX),
    batch: countIn(given.get('batch'), 1000, 1, ROWS_MAX),
    perRow,
    applyPerRow: durationOr(given.get('applyPerRow'), perRow),
    pause: durationOr(given.get('pause'), 0),
    commit: optional(given.get('commit'), 'each-batch', (each) => each.choice(COMMITS)),
  };
}
