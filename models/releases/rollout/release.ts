/** The course of a release: its stages, the checks of its gate, its rollback, and its measures. */

import { formatDuration, formatRatio, type Instant, type Process, SECOND } from '../../../src/model/index.js';
import {
  type Outcomes,
  type OutcomesByKind,
  type ReleaseEvent,
  releaseEvents,
  WORK_KINDS,
} from '../channels.js';
import { decide, queriesOf, type Seen } from './gate.js';
import { KUBERNETES } from './params.js';
import type { Ctx, measures, Release, State } from './state.js';
import { liveIn, pursue } from './strategies.js';

/** A gate without data tries again after this time. */
const RETRY = 15 * SECOND;
const BUDGET_PERIOD = 30 * 24 * 3600 * SECOND;

function report(
  { group, durable }: State,
  ctx: Ctx,
  what: ReleaseEvent['what'],
  seen: Seen = { detail: '' },
): void {
  const { version } = durable.release!;
  const { detail, bucket } = seen;
  ctx.emit(releaseEvents, { of: group, version, what, ...seen });
  const gate = what === 'passes' || what === 'fails' ? ' the gate' : '';
  const within = bucket ? `, bucket ${formatDuration(bucket[0])} to ${formatDuration(bucket[1])}` : '';
  ctx.track('release', `${version} ${what}${gate}${detail && ` (${detail}${within})`}`);
}

export function begin(state: State, version: string, ctx: Ctx): void {
  const { durable, group } = state;
  const control = ctx.controlPlane();
  const now = control.now();
  if (durable.sets.length === 0)
    durable.sets = [{ version: durable.stable, size: control.deployment(group)!.desired }];
  if (ctx.params.strategy === 'blue-green' && durable.sets.length === 1)
    control.deployment(group)!.route(durable.stable);
  durable.release = {
    version,
    previous: durable.stable,
    beganAt: now,
    before: control.outcomes(),
    // Releasing the stable version again reverts the previous release, so the stages are skipped.
    step: version === durable.stable ? Infinity : 0,
    checkAt: now + ctx.params.gateInterval,
    available: 0,
    progressAt: now,
  };
  report(state, ctx, 'begins');
}

const shareOf = ({ step, abortedAt }: Release, { params }: Ctx) =>
  abortedAt === undefined ? (params.stages?.[step] ?? 1) : 1;

/**
 * Whether the current stage has a bake time. The final stage (all nodes) has one only if it is the only stage, and if
 * there is a gate or the strategy is blue-green.
 */
const bakes = (release: Release, ctx: Ctx): boolean =>
  release.abortedAt === undefined &&
  (shareOf(release, ctx) < 1 ||
    (release.step === 0 && (ctx.params.gate !== undefined || ctx.params.strategy === 'blue-green')));

/** Advances the release as far as is possible now. Returns the time at which to call this function again. */
export function advance(state: State, release: Release, ctx: Ctx): Instant {
  const { bake, gateInterval, gate = [], progressDeadline, like } = ctx.params;
  const now = ctx.controlPlane().now();
  const version = release.abortedAt === undefined ? release.version : release.previous;
  const share = shareOf(release, ctx);
  const { available, isReached } = pursue(state, { version, baseline: release.previous, share }, ctx);
  if (available > release.available) Object.assign(release, { available, progressAt: now });
  if (release.abortedAt !== undefined) {
    if (release.withdrawnAt === undefined && !isServing(state, release.version, ctx))
      release.withdrawnAt = now;
    if (isReached && release.withdrawnAt !== undefined) finish(state, version, 'is rolled back', ctx);
    return Infinity;
  }
  if (isReached && !bakes(release, ctx)) {
    finish(state, version, 'is complete', ctx);
    return Infinity;
  }
  if (isReached && release.bakeBeganAt === undefined) {
    Object.assign(release, { bakeBeganAt: now, checkAt: now + Math.min(gateInterval, bake) });
    report(state, ctx, 'bakes', { detail: formatRatio(share) });
  }
  const bakeEndsAt = (release.bakeBeganAt ?? Infinity) + bake;
  if (gate.length === 0 && now >= bakeEndsAt && isReached) return nextStep(state, release, ctx);
  const waitsSince = release.bakeBeganAt === undefined ? release.progressAt : bakeEndsAt;
  if (now >= waitsSince + progressDeadline && release.hasStalled !== true) {
    release.hasStalled = true;
    report(state, ctx, 'stalls', { detail: release.shortage?.detail ?? '' });
    if (like !== KUBERNETES) return abort(state, release, ctx);
  }
  if (gate.length > 0 && now >= release.checkAt && !state.isChecking) {
    state.isChecking = true;
    ctx.after(0, { kind: 'check' });
  }
  return Math.min(...[release.checkAt, bakeEndsAt].filter((time) => time > now));
}

function isServing({ group }: State, version: string, ctx: Ctx): boolean {
  const control = ctx.controlPlane();
  return control.nodesOf(group).some((node) => control.isListed(node) && control.versionOf(node) === version);
}

function nextStep(state: State, release: Release, ctx: Ctx): Instant {
  const now = ctx.controlPlane().now();
  Object.assign(release, { bakeBeganAt: undefined, checkAt: now + ctx.params.gateInterval, progressAt: now });
  release.shortage = undefined;
  release.step++;
  return advance(state, release, ctx);
}

function abort(state: State, release: Release, ctx: Ctx): Instant {
  release.abortedAt = ctx.controlPlane().now();
  return advance(state, release, ctx);
}

function finish(state: State, version: string, what: ReleaseEvent['what'], ctx: Ctx): void {
  const { durable, group } = state;
  const control = ctx.controlPlane();
  const deployment = control.deployment(group)!;
  if (ctx.params.strategy !== 'config') deployment.setReplicaSets(new Map([[version, deployment.desired]]));
  deployment.version = version;
  deployment.setReplicaSets(undefined);
  deployment.route(undefined);
  Object.assign(durable, { stable: version, sets: [], limits: undefined });
  durable.release!.endedAt = control.now();
  report(state, ctx, what);
}

/** Queries the monitoring, and then rolls back, goes on to the next step, or schedules the next check. */
export function* check(state: State, release: Release, ctx: Ctx): Process {
  const { gate = [], gateInterval, bake, monitoring } = ctx.params;
  const { version, previous: baseline, step, bakeBeganAt } = release;
  const now = ctx.controlPlane().now();
  const bakeEndsAt = (bakeBeganAt ?? Infinity) + bake;
  const since = release.shortage?.since ?? (gateInterval < Infinity ? now - gateInterval : bakeBeganAt!);
  const window = now - since;
  const baselineWindow = shareOf(release, ctx) < 1 ? window : window + now - release.beganAt;
  const scope = { group: state.group, version, baseline, window, baselineWindow };
  const calls = queriesOf(gate, scope, monitoring);
  const { verdict, ...seen } = decide(gate, yield* ctx.callAll(calls));
  const isObsolete = (release.abortedAt ?? release.endedAt) !== undefined || release.step !== step;
  if (isObsolete || state.durable.release !== release) return;
  const isLast = now >= bakeEndsAt;
  release.checkAt = isLast ? now + RETRY : Math.min(now + gateInterval, bakeEndsAt);
  release.shortage = verdict === 'too few requests' ? { since, detail: seen.detail } : undefined;
  if (verdict === 'fails') {
    report(state, ctx, verdict, seen);
    abort(state, release, ctx);
  } else if (verdict === 'passes' && isLast && isHealthy(state, version, ctx)) {
    report(state, ctx, verdict, seen);
    nextStep(state, release, ctx);
  }
}

const isHealthy = ({ group }: State, version: string, ctx: Ctx): boolean =>
  liveIn(ctx.controlPlane().deployment(group)!).every(
    (each) => each.version !== version || each.phase === 'ready',
  );

/**
 * Records the measures of a release when the next release begins or, with `isLast`, when the run ends. The time until
 * an event that did not occur is infinite, or undecided if the event could still occur in a longer run.
 */
export function measure(
  release: Release,
  ctx: Pick<Ctx, 'params' | 'controlPlane' | 'measure'>,
  isLast: boolean,
): void {
  const { beganAt, abortedAt, withdrawnAt, endedAt, hasStalled = false } = release;
  const { gate, like, slo } = ctx.params;
  const control = ctx.controlPlane();
  const now = control.now();
  const byKind = control.outcomes();
  const { before } = release;
  const since = between(before, byKind);
  const time = (key: keyof typeof measures, from: Instant, to: Instant | undefined, isUndecided: boolean) =>
    ctx.measure(key, (to ?? (isUndecided ? now : Infinity)) - from, { isUndecided });
  const isAborted = abortedAt !== undefined;
  const isInProgress = isLast && !isAborted && endedAt === undefined;
  const canAbort = gate !== undefined || like !== KUBERNETES;
  ctx.measure('rolled-back', isAborted, { isUndecided: isInProgress && canAbort });
  ctx.measure('stalled', hasStalled, { isUndecided: isInProgress && !hasStalled });
  if (WORK_KINDS.some((kind) => byKind[kind].ended > 0)) {
    ctx.measure('failed-requests', since.clients.failed + since.unawaited.failed);
    // Each kind of work has its own budget, so that many messages cannot hide the failures of few requests.
    const spent = WORK_KINDS.map(
      (kind) => since[kind].failed / (((1 - slo) * byKind[kind].ended * BUDGET_PERIOD) / now) || 0,
    );
    ctx.measure('budget-spent', Math.max(...spent));
  }
  if (isAborted || gate !== undefined) time('time-to-detect', beganAt, abortedAt, isInProgress);
  if (isAborted) time('time-to-roll-back', abortedAt, withdrawnAt, isLast && withdrawnAt === undefined);
  time('duration', beganAt, isAborted ? undefined : endedAt, isInProgress);
}

function between(from: OutcomesByKind, to: OutcomesByKind): OutcomesByKind {
  const of = (kind: keyof OutcomesByKind): Outcomes => ({
    ended: to[kind].ended - from[kind].ended,
    failed: to[kind].failed - from[kind].failed,
  });
  return { clients: of('clients'), unawaited: of('unawaited') };
}
