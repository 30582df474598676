/** Turns the reasons for a verdict into sentences, which have no capital letter or full stop of their own. */

import {
  formatBytes,
  formatCount,
  formatDuration,
  formatInstant,
  roughTime,
  seedList,
} from '../src/analysis/format.js';
import { leakText, secondsText } from '../src/analysis/pod-text.js';
import type { HuntReason, Reason, ReasonOf } from '../src/analysis/results/reason.js';
import type { SweepPoint } from '../src/analysis/results/sweep.js';
import { warningText } from '../src/analysis/warnings.js';
import { SECOND } from '../src/kernel/time.js';
import { causeText, dilutionTexts, expectationReasonText } from './expectation-reason.js';
import { factsCause, factsText } from './fact-text.js';
import { driftText } from './follow-up-text.js';
import { exemptText, growingReasonText } from './steadiness-text.js';

/** Runs need this multiple of the time in which a leak fills the memory, to show the kill and the recovery. */
const LEAK_MARGIN = 1.25;

export function reasonText(reason: Reason): string {
  switch (reason.kind) {
    case 'expectation':
      return `${reason.expectation.text}: ${expectationReasonText(reason.expectation)}`;
    case 'violation':
      return violationText(reason);
    case 'growing backlog':
      return growingReasonText(reason);
    case 'drift':
      return `${driftText(reason)}. To follow it further, raise effort, as in --set effort=4`;
    case 'wandering queue':
      return `${reasonFact(reason)}. Add capacity, or follow it further with --set effort=4`;
    case 'rare episode':
      return `the ${reason.name} at ${reason.group} comes about every ${roughTime(reason.every_s)}, and no run could follow it to its end. To reach it, use --set duration=${reason.durationNeeded_s}s, or raise effort, as in --set effort=4`;
    case 'lasting episode':
      return lastingEpisodeText(reason);
    case 'near collapse':
      return `a queue at ${reason.group} that chance builds up takes the system down after about ${roughTime(reason.mean_s)} (at least ${roughTime(reason.low_s)}), which is too close to 30 days to decide. Lower the load, or limit the retries`;
    case 'leak':
      return `${leakText(reason)}, which is after the end of the run. To see the effect, use --set duration=${Math.ceil(LEAK_MARGIN * reason.exhausted_s!)}s`;
    case 'crash loop':
      return `${reasonFact(reason)}. To see the longest back-off, use --set duration=${reason.needs_s}s`;
    case 'resizing':
      return `${reasonFact(reason)}. Use --set duration=${reason.needs_s}s, or start the group at the size at which it settles`;
    case 'remaining plan':
      return `${reasonFact(reason)}. To follow it further, raise effort, as in --set effort=4, or state continue: false if later times do not matter`;
    case 'lucky placement':
      return `${reasonFact(reason)}. Use --runs ${reason.runsNeeded}`;
    case 'unreached timer':
    case 'inexact start':
    case 'remaining load':
      return `${reasonFact(reason)}. Use --set duration=${reason.needs_s}s, or continue: false if later times do not matter`;
    case 'deferred work':
    case 'dormant defect':
    case 'moving sessions':
      return `${reasonFact(reason)}. Use --set duration=${reason.needs_s}s`;
    case 'no receiver':
      return `${reasonFact(reason)}. A message goes to the sessions that have the key of its request, so check the keys of both client groups`;
    case 'blocked job':
      return `${reasonFact(reason)}, so its effect was not tested (${seedList(reason.seeds)}). Increase duration, or let the job wait longer at each attempt`;
    case 'unmeasured clients':
      return `${reasonFact(reason)}, because none began between the end of the warm-up and the end of the run. Shorten warmUp, or lengthen duration`;
    case 'pending':
      return pendingText(reason);
    case 'overcommitted':
      return `the nodes on one machine of ${reason.machines} use up to ${formatBytes(reason.peak_bytes)} of memory, but it has ${formatBytes(reason.allocatable_bytes)}. Evictions are not simulated; raise the memory requests to what the nodes use`;
    case 'no success':
      return `no operation of ${reason.client} succeeded: ${failuresText(reason)}`;
    case 'idle fault':
      return idleFaultText(reason);
    case 'warm-up':
      return warmUpText(reason);
    case 'aborted':
      return `a run could not be finished: ${reason.why} (${seedList(reason.seeds)})`;
    case 'guard':
    case 'stopped':
      return `stopped before the end: ${reason.why} (${seedList(reason.seeds)})`;
    case 'lost':
      return `lost: ${reason.why} (${seedList(reason.seeds)})`;
    case 'unstated facts':
      return factsText(reason.facts);
    case 'inputs incomplete':
      return 'the intervals leave out the uncertainty of the inputs, because a run with varied inputs did not finish';
    case 'interrupted':
      return `interrupted after ${formatCount(reason.done)} of ${formatCount(reason.requested, 'run')}${reason.passed ? ', which passed' : ''}`;
    case 'shortened':
      return `interrupted during the first run; this preliminary result covers the first ${formatCount(reason.covered_s)} of ${formatCount(Math.round(reason.duration_s))} s`;
    case 'other version':
      return `the failure that ${reason.version === null ? 'an earlier version' : `Foretell ${reason.version}`} recorded did not recur, which does not show that it is fixed`;
  }
}

/** Like {@link reasonText}, without the advice on options. */
export function reasonFact(reason: Reason): string {
  switch (reason.kind) {
    case 'expectation':
      return `${reason.expectation.text}: ${causeText(reason.expectation)}`;
    case 'crash loop':
      return `${reason.cause === 'load' ? 'a lack of memory' : `a ${reason.cause}`} kills ${reason.node} after ${secondsText(reason.lifetime_s)}, and the runs end while the back-off of its restarts still grows`;
    case 'resizing':
      return `the runs end before the size of ${reason.group} has settled: it has ${formatCount(reason.size, 'node')}, and its autoscaler wants ${formatCount(reason.wanted)}`;
    case 'wandering queue':
      return `the queue for the ${reason.resource} of ${reason.group} has not settled after ${secondsText(reason.at_s)}: it wanders around ${formatCount(Math.round(reason.level))}, as it would at exactly 100 % load`;
    case 'remaining load':
      return `the runs end before the load does, at ${secondsText(reason.needs_s)}`;
    case 'remaining plan':
      return `the runs end before the ${reason.plan} of ${reason.group} does`;
    case 'unreached timer':
      return `the runs end before ${reason.name} (${roughTime(reason.at_s)}), which could break an expectation`;
    case 'inexact start':
      return `the start of ${reason.group} is not its steady state, because ${reason.explanation}. The runs end while that could still decide a bound`;
    case 'lucky placement':
      return `chance decides where connections go, and ${formatCount(reason.runs, 'run')} can miss a bad placement`;
    case 'deferred work':
      return `the runs end before work that is put off for ${secondsText(reason.delay_s)} comes back to ${reason.group}, and that load could break a bound`;
    case 'dormant defect':
      return `the runs end before the defect of ${reason.version} of ${reason.group} has begun`;
    case 'moving sessions':
      return reason.phase === 'drain'
        ? `the runs end while nodes of ${reason.group} that are being removed still hold ${formatCount(reason.sessions, 'session')}`
        : `the runs end during the ramp-up of ${reason.group}, with ${formatCount(reason.sessions, 'session')} still to begin`;
    case 'unstated facts':
      return factsCause(reason.facts);
    case 'no receiver':
      return `no message that the operation ${reason.operation} of ${reason.group} pushed had a receiver among the sessions of ${reason.sessions}`;
    case 'blocked job':
      return `the job "${reason.fault}" never got ${reason.waitsFor}`;
    case 'unmeasured clients':
      return `no operation of ${reason.clients.join(', ')} was measured`;
    default:
      return reasonText(reason);
  }
}

export function huntReasonText(reason: HuntReason): string {
  switch (reason.kind) {
    case 'failure':
      return `${reason.signature}: ${seedList(reason.seeds)}`;
    case 'regression':
      return `${reason.file}: ${pastFailureText(reason) ?? 'did not pass'}`;
    case 'never reached':
      return `never reached: ${reason.condition}`;
    case 'interrupted':
      return `interrupted after ${formatCount(reason.done)}${reason.requested === null ? '' : ` of ${formatCount(reason.requested)}`} seeds`;
    case 'unchecked':
      return `inconclusive: ${reason.why} (${seedList(reason.seeds)})`;
    case 'unfinished search':
      return 'the exhaustive search was asked for, and could not be finished';
    case 'no seeds':
      return 'no seed was run';
    case 'nothing to check':
      return `${reason.expectation}: nothing to check${reason.tooShort ? `, because ${reason.tooShort}` : ''}`;
    case 'never succeeded':
      return `${reason.operation} never succeeded (with seed ${reason.seed}: ${reason.error})`;
  }
}

/** Why a past failure does not pass, if it does not. */
export const pastFailureText = (
  past: Pick<Extract<HuntReason, { kind: 'regression' }>, 'reasons' | 'recurrence'>,
): string | undefined =>
  past.recurrence
    ? `the file passes, but ${past.recurrence.signature} still fails with other times: ${past.recurrence.explanation}`
    : firstReasonText(past);

/** The most important reason of a result, if it has any. */
export const firstReasonText = ({ reasons }: { readonly reasons: readonly Reason[] }): string | undefined =>
  reasons[0] && reasonText(reasons[0]);

const violationText = ({ group, rule, node, at_s, seeds, explanation }: ReasonOf<'violation'>): string =>
  `${group}.${rule} violated on ${node} at ${formatInstant(Math.round(at_s * SECOND))} (${seedList(seeds)}): ${explanation}`;

const LACKS = {
  cpu: 'has enough CPU left for the request',
  memory: 'has enough memory left for the request',
  pods: 'has fewer nodes than its maximum',
  placement: 'is ready where the placement allows a node',
};

const pendingText = ({ group, count, stated, machines, lacks }: ReasonOf<'pending'>): string =>
  `${group} has ${formatCount(count)} of ${formatCount(stated, 'node')} pending for the whole run, because no machine of ${machines} ${LACKS[lacks]}`;

function failuresText({ failed, error, timeouts }: ReasonOf<'no success'>): string {
  const failures = `${formatCount(failed, 'operation')} failed${error === undefined ? '' : ` (${error})`}`;
  if (timeouts === undefined) return `all ${failures}`;
  const timedOut = `timed out after ${formatDuration(Math.round(timeouts.shortest_s * SECOND))}`;
  if (failed === 0) return `all ${formatCount(timeouts.count, 'operation')} ${timedOut}`;
  return `${failures}, ${formatCount(timeouts.count)} ${timedOut} or more`;
}

function idleFaultText({ fault, repeated, seeds, explanation }: ReasonOf<'idle fault'>): string {
  const often = repeated === undefined ? '' : ` ${repeated.idle} of ${repeated.all} times`;
  return `fault "${fault}" affected nothing${often} (${seedList(seeds)})${explanation ? `: ${explanation}` : ''}`;
}

function warmUpText({ operations, isLate }: ReasonOf<'warm-up'>): string {
  const what = operations === undefined ? 'by MSER-5' : `${operations} operations`;
  const why = isLate ? 'is beyond the middle of the run' : 'cannot be determined from so few operations';
  return `the end of the warm-up (${what}) ${why}; a longer run is needed`;
}

/** The warnings that do not affect the verdict. */
export const warningTexts = ({
  warnings = [],
  steadiness,
  expectations,
}: Pick<SweepPoint, 'warnings' | 'steadiness' | 'expectations'>): string[] => [
  ...dilutionTexts(expectations),
  ...warnings.map(warningText),
  ...(steadiness?.exempt ?? []).map(exemptText),
];

function lastingEpisodeText({
  name,
  group,
  every_s,
  followed_s,
  count,
}: ReasonOf<'lasting episode'>): string {
  const sum = count
    ? `${formatCount(count)} of them overload the system or miss an expectation, which takes about ${roughTime(count * every_s)}`
    : 'they add up to more than a run could test';
  return `the ${name} at ${group} comes about every ${roughTime(every_s)}, and its effect had not ended after ${roughTime(followed_s)}. If it never ends, ${sum}. Limit the redeliveries, the retries or the time of that work, or follow it further with --set effort=4`;
}
