/** Checks and remedies for consumers whose records are, or could be, part of transactions. */

import type { EffectCheck, NodeGroup, Proposer, Scenario } from '../../../src/plugin.js';
import { allSteps, groupsCalled, groupsNamed, stepsOf } from '../../../src/plugin-private.js';
import { consumer } from '../consumer.js';

const SHORT_POLL = 10;

const consumersIn = ({ nodes }: Scenario) => nodes.filter(({ model }) => model === consumer.name);
const logOf = ({ params }: NodeGroup) => groupsNamed(params.log!)[0]!;
const stepsIn = (group: NodeGroup) => stepsOf(group).flatMap(({ steps }) => steps);
const isTransactional = ({ params }: NodeGroup) => params.commitOffsets === 'in-transaction';

export const ineffectiveTransactions: EffectCheck = (scenario) =>
  consumersIn(scenario)
    .filter(isTransactional)
    .filter((group) =>
      groupsCalled([...allSteps(stepsIn(group))].filter(({ kind }) => kind === 'batch')).includes(
        logOf(group),
      ),
    )
    .map(({ name }) => ({
      paths: [`nodes.${name}.params.commitOffsets`],
      needs: `a group that publishes outside its batch steps, because the records of a batch are not part of a transaction`,
      hint: `move the call of the log out of the batch step of ${name}`,
      causes: [],
    }));

/** A backlog fills the polls, and their transactions may then outlast the timeout. The default poll is far too large for that. */
export const shorterTransactions: Proposer = (scenario) =>
  consumersIn(scenario)
    .filter((group) => isTransactional(group) && group.params.commitBy === 'batch')
    .filter(({ params }) => Number(params.maxPollRecords) > SHORT_POLL)
    .map(({ name }) => ({
      group: name,
      role: 'setting',
      against: ['overload', 'safety'],
      subject: `the number of records in a transaction of ${name}`,
      label: `limit the transactions of ${name} to ${SHORT_POLL} records`,
      set: { [`nodes.${name}.params.maxPollRecords`]: `${SHORT_POLL}` },
    }));

/** A transaction helps only if a consumer publishes to its own log, and the readers of that log skip aborted records. */
export const useTransactions: Proposer = (scenario) =>
  consumersIn(scenario).flatMap((group) => {
    const { name, params } = group;
    if (!groupsCalled(stepsIn(group)).includes(logOf(group))) return [];
    const readers = consumersIn(scenario).filter(
      (each) =>
        each !== group && logOf(each) === logOf(group) && each.params.isolationLevel !== 'read-committed',
    );
    const changes = [
      ...(isTransactional(group) ? [] : [`commit the offsets of ${name} in transactions`]),
      ...readers.map((each) => `let ${each.name} read only committed records`),
    ];
    if (changes.length === 0) return [];
    return {
      group: name,
      role: 'setting',
      against: ['safety'],
      subject: `the records that ${name} publishes again after a failure`,
      label: changes.join(', and '),
      set: {
        [`nodes.${name}.params.commitOffsets`]: 'in-transaction',
        ...(params.commitBy === 'timer' && { [`nodes.${name}.params.commitBy`]: 'batch' }),
        ...Object.fromEntries(
          readers.map((each) => [`nodes.${each.name}.params.isolationLevel`, 'read-committed']),
        ),
      },
    };
  });
