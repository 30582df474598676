/** The parameters of the recovery from a dropped table. */
import { change, choice, duration, startParam, withChanges } from '../../../../src/model/index.js';
import { formerly } from '../../../kit/former.js';
import { noChanges } from '../../../kit/params.js';
import { rule } from '../../../kit/rule.js';

export const tableRecoveryParams = withChanges(
  {
    tableRecovery: choice(
      ['none', 'backup', 'point-in-time', 'delayed-replica'],
      'none',
      'How the database is recovered after the request `drop-table`. Except with `none`, the last node holds an older copy, serves no reads and is never promoted. `backup` restores the last backup before the drop. `point-in-time` then replays the archived log up to the drop. `delayed-replica` replays the log that the replica has not applied yet, up to the drop',
    ),
    noticeAfter: duration('10min', 'Time from the drop of a table until an operator begins the recovery'),
    replicaDelay: duration(
      '1h',
      'The delayed replica applies each commit this long after it was made, as with recovery_min_apply_delay',
    ),
    start: formerly(
      startParam(
        'With `warm`, a delayed replica has the log of a full `replicaDelay` to replay, however early the table is dropped. With `cold`, it has only the log of the run',
      ),
      'cold',
      '0.6.0-dev',
    ),
  },
  {
    noticeAfter: change.less('faults'),
    replicaDelay: [change.more('faults'), change.less('faults')],
    ...noChanges('tableRecovery'),
  },
);

const WITH_BACKUPS = [{ failover: ['restore'] }, { tableRecovery: ['backup', 'point-in-time'] }];

export const TABLE_RECOVERY_APPLIES = {
  backupEvery: WITH_BACKUPS,
  restoreTime: WITH_BACKUPS,
  noticeAfter: { tableRecovery: ['backup', 'point-in-time', 'delayed-replica'] },
  replicaDelay: { tableRecovery: ['delayed-replica'] },
  start: { tableRecovery: ['delayed-replica'] },
};

export const checkTableRecovery = (
  { tableRecovery, failover }: { readonly tableRecovery: string; readonly failover: string },
  nodes: number | undefined,
) => [
  rule(
    tableRecovery !== 'none' && nodes === 1,
    'tableRecovery',
    'none, because a database of one node has no node for an older copy (raise count to add one)',
    'count',
  ),
  rule(
    tableRecovery !== 'none' && failover === 'restore',
    'tableRecovery',
    'none, because with failover: restore the other nodes do not receive the log as it is written',
    'failover',
  ),
];
