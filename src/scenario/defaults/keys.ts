/**
 * The keys of clients that state none. There are so many that operations neither meet on a row nor skew partitions,
 * unless a check needs them to meet. If a result depends on the popularity of the keys, the file is asked for them.
 */
import { type Keys, printKeys } from '../../language/keys/index.js';
import { defaultRules } from '../../model/defaults.js';
import { OperationKinds } from '../../model/operations.js';
import { isPush } from '../../sim/steps/push.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { transactionKeyword } from '../../sim/workload/transaction-kinds/index.js';
import { reachedFrom, upstreamOf } from '../called-groups.js';
import { isBounded, isCorrectness, isStatistical } from '../expectations/bounded.js';
import { type Expectation, groupOf, keywordAndDataOf } from '../expectations/index.js';
import { visible } from '../read/params.js';
import type { Scenario } from '../scenario.js';
import { type Visit, visitsOf } from '../visits.js';
import type { ModelOf } from './balance.js';
import type { IsStated, Unstated } from './unstated.js';

export const MANY_KEYS: Keys = { kind: 'uniform', count: 10_000_000 };

/** A result that depends on the popularity of the keys of a client group. */
export interface NeedOfKeys {
  readonly clients: string;
  /** Such as `the hit ratio of redis`. */
  readonly result: string;
  /** What the file can state in place of the keys. */
  readonly instead?: string | undefined;
}

export function unstatedKeys(scenario: Scenario, modelOf: ModelOf, isStated: IsStated) {
  const { clients, expect, observe } = scenario;
  const unstated: Unstated[] = [];
  const needs: NeedOfKeys[] = [];
  for (const client of clients) {
    const { name, keys } = client;
    // The keys of sessions decide how many of them a push reaches.
    if (
      client.sessions &&
      !isStated('clients', name, 'keys') &&
      clients.some((each) => pushesTo(each, name, scenario))
    )
      unstated.push({
        section: 'clients',
        group: name,
        path: ['keys'],
        text: printKeys(keys),
        watch: { kind: 'load' },
      });
    if (['keys', 'sessions', 'script', 'schedule', 'workload'].some((key) => isStated('clients', name, key)))
      continue;
    const visits = visitsOfClients(client, scenario);
    const isChecked = [...expect, ...observe].some((each) => needsSharedKeys(each, client, scenario));
    const need = needOf(client, visits, scenario, modelOf);
    // A check holds for any keys, so only a question about performance depends on their popularity.
    if (need && (!isChecked || expect.some(isStatistical))) needs.push({ clients: name, ...need });
    const pushed = visits.flatMap(({ steps }) => steps).find(isPush)?.sessions;
    const ofSessions = clients.find((each) => each.name === pushed)?.keys;
    const ordinary = isChecked || need ? keys : (ofSessions ?? MANY_KEYS);
    unstated.push({
      section: 'clients',
      group: name,
      path: ['keys'],
      text: printKeys(ordinary),
      values: { ordinary, hunt: keys },
      watch: ordinary !== MANY_KEYS && expect.some(isBounded) ? { kind: 'load' } : undefined,
    });
    unstated.push(...assumedKeys(name, visits, modelOf));
  }
  return { unstated, needs };
}

/** The keys that models assume in place of those of a client group. */
function assumedKeys(clients: string, visits: readonly Visit[], modelOf: ModelOf): Unstated[] {
  const all = visits.flatMap(({ group: { name, params }, f }) => {
    const assumed = defaultRules.of(modelOf(name))?.assumesKeys?.(visible(params), f);
    return assumed ? { ...assumed, name } : [];
  });
  return Array.from(
    Map.groupBy(all, ({ event }) => event),
    ([name, own]) => ({
      section: 'clients',
      group: clients,
      path: ['keys'],
      text: own[0]!.keys,
      watch: { kind: 'popularity', name, groups: [...new Set(own.map((each) => each.name))] },
    }),
  );
}

const pushesTo = (client: ClientGroup, sessions: string, scenario: Scenario): boolean =>
  client.maxOperations > 0 &&
  visitsOfClients(client, scenario).some(({ steps }) =>
    steps.some((each) => isPush(each) && each.sessions === sessions),
  );

/** Whether the expectation would check nothing if no two operations of these clients had the same key. */
function needsSharedKeys(expectation: Expectation, client: ClientGroup, scenario: Scenario): boolean {
  if (!isCorrectness(expectation)) return false;
  const [keyword] = keywordAndDataOf(expectation)!;
  if (!(keyword.needsSharedKeys ?? keyword.groups === 'clients')) return false;
  const name = groupOf(expectation);
  const subject = scenario.clients.find((each) => each.name === name);
  if (subject === undefined) return upstreamOf(scenario, name).has(client.target);
  if (subject === client) return true;
  // The history of clients that only read, or only write, is checked against the operations of other clients.
  const kinds = new OperationKinds(scenario.operations);
  const isOneSided = new Set(subject.operations.map(({ f }) => kinds.isRead(f))).size === 1;
  const reached = [...reachedFrom(scenario.nodes, subject.target)];
  // Any clients may have written the records that are deleted.
  return (
    (isOneSided || expectation.kind === 'erasure') &&
    reached.some((group) => upstreamOf(scenario, group).has(client.target))
  );
}

function needOf(
  client: ClientGroup,
  visits: readonly Visit[],
  { keyClasses, expect, clients }: Scenario,
  modelOf: ModelOf,
): Omit<NeedOfKeys, 'clients'> | undefined {
  for (const { group, f } of visits) {
    const { name, params, calls } = group;
    const need = defaultRules.of(modelOf(name))?.needsKeys?.(visible(params), f);
    if (need !== undefined)
      return {
        result: `${need.result} of ${name}`,
        instead: need.instead && `${need.instead} under nodes.${name}.params`,
      };
    if (Object.values(calls).some(({ keyLimit }) => keyLimit && keyLimit.kind !== 'none'))
      return { result: `the keyLimit of ${name}` };
  }
  if (client.keyLimit.kind !== 'none') return { result: 'their keyLimit' };
  if (keyClasses !== undefined) return { result: 'the load of each class under keyClasses' };
  // The transactions at one target share their keys.
  const transaction = clients
    .flatMap(({ target, transactions = {} }) =>
      client.transactions && target === client.target ? Object.values(transactions) : [],
    )
    .find((of) => transactionKeyword(of).needsKeys);
  if (transaction !== undefined) return { result: `the transaction ${transaction.kind}` };
  const subjects = [client.name, ...visits.map(({ group }) => group.name)];
  const byKey = expect.find((each) => each.kind === 'worst-key' && subjects.includes(groupOf(each)));
  return byKey && { result: byKey.text };
}

const visitsOfClients = ({ target, operations }: ClientGroup, scenario: Scenario): readonly Visit[] =>
  visitsOf(
    target,
    operations.map(({ f }) => f),
    scenario,
  );
