/** The expectations `mutual-exclusion` and `fenced`, with their counterexamples. */

import { formatDuration } from '../../../src/model/index.js';
import {
  type Evaluation,
  type Evidence,
  type ExpectationData,
  type ExpectationKeyword,
  evaluation,
  type FaultRecord,
  nothingChecked,
  ok,
  resultOf,
  wholeGroup,
} from '../../../src/plugin.js';
import { formatCount, formatInstant } from '../../../src/plugin-private.js';
import { type Held, lockHistory } from './lock-history.js';
import { bothText, describeHeld, faultsBehind, firstStaleWrite, jsonText, overlapsOf } from './violations.js';

export interface OfGroup extends ExpectationData {
  readonly group: string;
}

const FAULTS_MAX = 3;

const ofGroup = (name: string, what: string) =>
  ({
    name,
    groups: 'nodes',
    needsSharedKeys: true,
    groupOf: ({ group }) => group,
    read: (subject) => wholeGroup(subject, what) ?? ok({ kind: name, text: subject.text, group: subject.of }),
    needs: [lockHistory],
    summary: 'checks',
  }) satisfies Partial<ExpectationKeyword<OfGroup>>;

export const mutualExclusion: ExpectationKeyword<OfGroup> = {
  ...ofGroup('mutual-exclusion', 'a lock service'),
  about:
    'No two holders of a lock, and no two leaders of an election, overlap in true time. A node counts as a holder until it leaves the steps that need the lock, even while it is paused. A pause that outlasts the lease therefore violates this expectation, with or without fencing.',
  example: 'mutual-exclusion(locks)',
  evaluate: ({ group }, evidence) => checkExclusion(group, evidence),
};

export const fenced: ExpectationKeyword<OfGroup> = {
  ...ofGroup('fenced', 'a store'),
  about:
    'The store accepts no write after a write with a higher fencing token of the same lock. Writes without a token are not checked. In a store that has no parameter for fencing tokens, a write counts as later only if it arrives after the other was acknowledged.',
  example: 'fenced(db)',
  evaluate: ({ group }, evidence) => checkOrder(group, evidence),
};

function checkExclusion(group: string, run: Evidence): Evaluation {
  const history = resultOf(run.record, lockHistory);
  const grants = history.held.filter(({ service }) => service === group).length;
  if (grants === 0) return nothingChecked(`no node held a lock of ${group}`);
  const overlaps = overlapsOf(run, group);
  if (overlaps.length === 0)
    return evaluation('pass', `no overlap in ${formatCount(grants, 'grant')}`, grants);
  const { first, second } = overlaps[0]!;
  const both =
    Math.min(...[first, second].map(({ to, crashedAt }) => to ?? crashedAt ?? Infinity)) - second.from;
  const reason = [
    `${bothText(first, second)} at ${formatInstant(second.from)}${both < Infinity ? `, for ${formatDuration(both)}` : ''}.`,
    heldText(first),
    heldText(second),
    ...faultsText(faultsBehind(run, first, second, second.from)),
  ].join(' ');
  const observed = `${formatCount(overlaps.length)} of ${formatCount(grants, 'grant')} overlapped another`;
  return evaluation('fail', observed, grants, { reason, at: second.from });
}

function checkOrder(group: string, run: Evidence): Evaluation {
  const { stores } = resultOf(run.record, lockHistory);
  const { writes, rejected, stale } = stores.get(group)!;
  if (writes === 0)
    return nothingChecked(
      `${group} accepted no write with a fencing token. Write to it while holding a lock of a service that issues tokens`,
    );
  if (stale.length === 0) {
    const rejections = rejected === 0 ? '' : `, ${formatCount(rejected, 'stale request')} rejected`;
    return evaluation('pass', `${formatCount(writes, 'write')} in token order${rejections}`, writes);
  }
  const { write, after, old, next } = firstStaleWrite(run, group)!;
  const isSameKey = JSON.stringify(write.key) === JSON.stringify(after.key);
  const reason = [
    `${group} accepted a write to key ${jsonText(write.key)} with token ${write.token.token} at ${formatInstant(write.at)}, after a write${isSameKey ? '' : ` to key ${jsonText(after.key)}`} with token ${after.token.token} at ${formatInstant(after.at)}.`,
    ...[old, next].flatMap((each) => (each === undefined ? [] : heldText(each))),
    ...(old === undefined ? [] : faultsText(faultsBehind(run, old, next, write.at))),
  ].join(' ');
  const observed = `${formatCount(stale.length)} of ${formatCount(writes, 'write')} had a stale token`;
  return evaluation('fail', observed, writes, { reason, at: write.at });
}

function heldText(held: Held): string {
  const { node, role, token, from, to } = held;
  const period = `from ${formatInstant(from)}${to === undefined ? ' onwards' : ` to ${formatInstant(to)}`}`;
  return `${node} ${role === 'leader' ? 'led' : 'held'} ${describeHeld(held)}${token === undefined ? '' : ` with token ${token}`} ${period}.`;
}

function faultsText(faults: readonly FaultRecord[]): readonly string[] {
  const texts = faults
    .slice(0, FAULTS_MAX)
    .map(
      (fault) => `"${fault.text}"${fault.kind === 'interrupt' ? ` from ${formatInstant(fault.from)}` : ''}`,
    );
  return texts.length === 0
    ? []
    : [`${texts.length === 1 ? 'Fault' : 'Faults'} in that time: ${texts.join(', ')}.`];
}
