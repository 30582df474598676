/** Reads the key `workload` of a client group, which sets the defaults of several other keys. */

import { childOf, type Node } from '../../language/document.js';
import type { Section } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { TXN } from '../../model/transaction.js';
import type { Groups } from '../../sim/declared-groups.js';
import { WORKLOAD_NAMES, WORKLOADS } from '../../sim/workload/maelstrom/index.js';
import type { ScenarioContext } from '../context.js';
import type { CLIENT } from '../keys/client.js';
import type { NodeGroup } from '../node-group.js';
import type { Workload } from './transactions.js';

const textOf = (node: Node | undefined): string | undefined =>
  node?.kind === 'scalar' ? node.text : undefined;

/** With a workload, there is one client for each node, and the keys are those of the workload. */
export function withWorkload<F extends typeof CLIENT>(node: Node, groups: Groups, fields: F): F {
  const name = WORKLOAD_NAMES.find((each) => each === textOf(childOf(node, 'workload')));
  if (name === undefined) return fields;
  const { keys = 'uniform(1)' } = WORKLOADS[name];
  const count = groups.get(textOf(childOf(node, 'target')) ?? '')?.count || 1;
  return { ...fields, count: { ...fields.count, default: count }, keys: { ...fields.keys, default: keys } };
}

const NOT_WITH_WORKLOAD = ['driver', 'script', 'sessions', 'restarts', 'keyClass'] as const;

export function checkWorkload(
  context: ScenarioContext,
  { node, values }: Section<typeof CLIENT>,
  path: string,
  { operations = [], transactions }: Workload,
  groups: Groups,
  called: NodeGroup | undefined,
): void {
  const report = (key: Parameters<typeof node>[0], expected: string, found?: string, hint?: string) => {
    const at = node(key);
    if (at) context.report(at, join(path, key), { expected, received: found ?? received(at), hint });
  };
  const { workload: name, target } = values;
  const workload = name && WORKLOADS[name];
  if (workload?.keys === undefined || workload.isKeyed)
    report('writesPerKey', 'the workload kafka, txn-list-append or txn-rw-register beside it');
  if (workload === undefined) return;
  if (called?.env !== undefined && called.protocol === undefined)
    report(
      'target',
      'a program that speaks the protocol of Maelstrom',
      target,
      `add protocol: maelstrom to ${target}`,
    );
  for (const key of NOT_WITH_WORKLOAD) report(key, `either workload or ${key}`, 'both');
  const known = workload.operations.map(({ f }) => f);
  const unknown = operations.find(({ f }) => !known.includes(f))?.f;
  if (unknown !== undefined)
    for (const key of ['operations', 'schedule'] as const)
      report(key, `the operations of ${name}: ${oneOf(known)}`, unknown, didYouMean(unknown, known));
  const { transaction } = workload;
  if (transaction === undefined) report('transactions', `no transactions in the workload ${name}`);
  else if (Object.entries(transactions ?? {}).some(([f, { kind }]) => f !== TXN || kind !== transaction))
    report('transactions', `{ ${TXN}: ${transaction}(…) } in the workload ${name}`);
  if (transaction !== undefined) report('schedule', `arrivals in the workload ${name}`, 'a schedule');
  const senders = [...groups.values()].filter((each) => each.kind === 'clients' && each.target === target);
  if (senders.length > 1)
    report(
      'workload',
      `a target without other client groups`,
      `${target}, the target of ${senders.map((each) => each.name).join(' and ')}`,
      'the checkers need unique values; raise count for more clients',
    );
}
