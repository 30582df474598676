/** Runs the candidates of explicit shrinking, and keeps track of its budget. */

import { put } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import type { Message, NodeId, Reply, Request } from '../../../model/message.js';
import { contradictionsIn } from '../../../scenario/never.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Rule } from '../../../sim/world/network.js';
import type { World } from '../../../sim/world/world.js';
import { hasPrograms } from '../../run/simulate/programs.js';
import type { Models } from '../../run/simulate.js';
import type { Failure } from '../case.js';
import { type CaseOptions, type CaseOutcome, runCase } from '../case.js';
import { isReadable } from '../controls.js';
import { keyOf } from '../shrink.js';
import { channelOf, type Matching, matcher } from './match.js';
import { throughPrograms, WRITE, writeOf } from './programs.js';
import { isAltered, LOST, type Sent, type Steered } from './steered-case.js';
import { type Armed, pin, pinsOf } from './timers.js';

export interface TrialOptions extends CaseOptions {
  /**
   * Called before each run, with the total number of runs in both shrinking stages. Returning false ends the search.
   */
  readonly goOn?: ((tried: number) => boolean) | undefined;
  /** Whether a failing candidate fails for the same reason as the original; see `controls.ts`. */
  readonly isSame: (candidate: Scenario) => boolean;
}

/** A steered case that fails, with the time by which it has failed. */
export type Failing = Steered & {
  readonly failedAt: Instant;
  readonly failure: Pick<Failure, 'named' | 'explanation'>;
};

export interface Trials {
  readonly models: Models;
  /** The total number of runs in both shrinking stages. */
  readonly tried: number;
  /** Whether a run was refused, by `goOn` or for lack of budget. */
  readonly isCutShort: boolean;
  /** Whether another run may start, if the search may use this share of the budget. */
  mayRun(share: number): boolean;
  /** Runs a steered case. If it fails, returns it with the messages and timers of this run. `armed` receives the timers. */
  run(steered: Steered, matching: Matching, armed?: Armed[]): Failing | undefined;
  /** Runs an ordinary scenario. Returns the time of its failure, if it fails and each of its faults hits something. */
  failedAt(candidate: Scenario): Instant | undefined;
  /** Whether a failing candidate can be written as a file, and fails for the same reason as the original. */
  isValid(candidate: Scenario): boolean;
}

/** The budget, in simulated events. Each run also counts as `EVENTS_PER_RUN` events. */
const EVENTS_MAX = 6_000_000;
const EVENTS_PER_RUN = 200;
/** Simulating an event of a program takes about this many times as long as an event of a model. */
const COST_OF_PROGRAMS = 10;

export function createTrials(
  { scenario, tried: before }: { readonly scenario: Scenario; readonly tried: number },
  models: Models,
  signature: string,
  { goOn = () => true, isSame, ...options }: TrialOptions,
): Trials {
  const mustBeReadable = isReadable(scenario, models);
  let tried = before;
  let events = 0;
  let isCutShort = false;
  /** Later rounds propose many candidates again. Only a run of programs costs much more than its key. */
  const passed = new Set<string>();
  const failureIn = (outcome: CaseOutcome) => {
    tried += 1;
    events += (outcome.events + EVENTS_PER_RUN) * (hasPrograms(scenario) ? COST_OF_PROGRAMS : 1);
    return outcome.failures.find((each) => each.signature === signature);
  };
  return {
    models,
    get tried() {
      return tried;
    },
    get isCutShort() {
      return isCutShort;
    },
    mayRun(share) {
      const may = events <= share * EVENTS_MAX && goOn(tried);
      isCutShort ||= !may;
      return may;
    },
    run(steered, matching, armed) {
      if (contradictionsIn(steered.scenario) > 0) return undefined;
      const key = hasPrograms(scenario) && armed === undefined ? keyOfTrial(steered, matching) : undefined;
      if (key !== undefined && passed.has(key)) return undefined;
      const { pins } = steered;
      const messages: Sent[] = [];
      const timers: Armed[] = armed ?? [];
      const outcome = runCase(steered.scenario, models, {
        ...options,
        steer(world) {
          steer(world, steered, matching, messages);
          if (pins !== undefined || armed !== undefined) pin(world, pins, timers);
        },
      });
      const failure = failureIn(outcome);
      if (key !== undefined && failure === undefined) passed.add(key);
      return (
        failure && {
          ...steered,
          messages,
          pins: pins && pinsOf(timers, pins.ranges),
          failedAt: failure.at,
          failure,
        }
      );
    },
    failedAt(candidate) {
      if (contradictionsIn(candidate) > 0) return undefined;
      const outcome = runCase(candidate, models, options);
      const failure = failureIn(outcome);
      return outcome.faults.every(({ hit }) => hit) ? failure?.at : undefined;
    },
    isValid: (candidate) => (!mustBeReadable || isReadable(candidate, models)) && isSame(candidate),
  };
}

/** The other messages of a channel count too, because they decide which one is lost or delayed. */
function keyOfTrial({ scenario, messages, pins }: Steered, matching: Matching): string {
  const altered = new Set(messages.filter(isAltered).map(({ channel }) => channel));
  const fates = messages.flatMap(({ channel, at, until, copyUntil }) =>
    altered.has(channel) ? [[channel, at, until, copyUntil]] : [],
  );
  return keyOf([scenario, matching, fates, pins && [[...pins.fired], [...pins.ranges]]]);
}

/**
 * Steers the messages of a run, so that each is delivered, lost or delayed like its counterpart in an earlier run.
 *
 * Steering uses the same network rules as `drop-next` and `hold-next`, so that these faults can replace it.
 *
 * Steers the run of `world`, and appends its messages to `log`.
 */
function steer(world: World, steered: Steered, matching: Matching, log: Sent[]): void {
  const { kernel, network, nodes } = world;
  const { scenario, messages, isOrdered } = steered;
  const fateOf = matcher(messages, matching);
  const operationOf = throughPrograms(world, operationFinder(world, scenario));
  const groups = new Set([...scenario.nodes, ...scenario.clients].map(({ name }) => name));
  const busyUntil = new Map<string, Instant>();
  let isReleasing = false;
  const release = kernel.handler((_, __, rule) => {
    isReleasing = true;
    network.lift(rule as Rule);
    isReleasing = false;
  });
  const once = (action: Rule['action'], until: Instant) => {
    const blocks: Rule['blocks'] = (_, __, message) => message !== undefined && rule.affected === 0;
    const rule: Rule = { action, blocks, affected: 0, held: [] };
    // The network is looping over its rules, and reaches this one next.
    network.rules.push(rule);
    kernel.post(until, release, 0, 0, rule);
  };
  const decide = (sender: NodeId, receiver: NodeId, message: Message) => {
    const from = nodes[sender]!.name;
    const to = nodes[receiver]!.name;
    const at = kernel.now;
    const channel = channelOf(from, to, message);
    const origin = operationOf(sender, message);
    const known = fateOf(channel, message, at, origin?.operation);
    const until = known?.until !== undefined && known.until > at ? known.until : undefined;
    const copyUntil = known?.copyUntil && Math.max(known.copyUntil, at + 1);
    log.push({ from, to, message, channel, at, until, copyUntil, ...origin });
    if (copyUntil !== undefined) once('copy', copyUntil);
    const heldUntil = Math.max(until ?? -1, (isOrdered && busyUntil.get(`${from} ${to}`)) || -1);
    if (until === LOST) once('drop', at);
    else if (heldUntil >= at) once('hold', heldUntil);
    if (isOrdered && until !== LOST) busyUntil.set(`${from} ${to}`, heldUntil);
  };
  const steering: Rule = {
    action: 'drop',
    blocks(from, to, message) {
      if (message === undefined || isReleasing || kernel.now >= scenario.duration) return false;
      // Skip the administrator's messages, because no fault can refer to the administrator.
      if (!groups.has(nodes[from]!.group.name) || !groups.has(nodes[to]!.group.name)) return false;
      if (!network.rules.some((rule) => rule !== steering && rule.blocks(from, to, message)))
        decide(from, to, message);
      return false;
    },
    affected: 0,
    held: [],
  };
  network.rules.push(steering);
  world.programs?.resets.push((from, to) => {
    const write = { ...writeOf(world, from, to), ...operationOf(from, WRITE) };
    const until = fateOf(write.channel, WRITE, write.at, write.operation)?.until;
    log.push({ ...write, until });
    return until === LOST;
  });
}

type Origin = Pick<Sent, 'operation' | 'attempt'>;

function operationFinder({ nodes, callers }: World, { clients }: Scenario) {
  const byId = new Map<number, Origin>();
  return (sender: NodeId, message: Message): Origin | undefined => {
    if (message.kind === 'reply') return byId.get((message as Reply).id);
    if (message.kind !== 'request') return undefined;
    const { id } = message as Request;
    const schedule = clients.find(({ name }) => name === nodes[sender]!.group.name)?.schedule;
    const call = callers.calls.attemptOf(sender, id)?.operation;
    if (call === undefined || schedule === undefined) return undefined;
    return put(byId, id, {
      operation: schedule[call.outgoing.ordinal! - 1],
      attempt: call.tries + call.hedges,
    });
  };
}
