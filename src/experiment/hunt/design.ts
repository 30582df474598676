/**
 * The last stage of shrinking: simplifies the design, after the faults, the network and the workload have been shrunk.
 *
 * A simpler design can have a bug of its own. For example, a store that never writes to its disk loses a value in the same
 * crash as a store that replies before its sync. This stage therefore removes no fault, and keeps a simplification only if
 * the case still fails in the same way.
 */

import { consumerParamsOf } from '../../model/extensions.js';
import { groupsNamed, pullersOf, reachedFrom } from '../../scenario/called-groups.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../scenario/scenario.js';
import { withoutFaults } from '../../sim/faults/schedule.js';
import type { Journal } from '../../sim/journal/world.js';
import { shapeOf } from '../explain/chain/leaves.js';
import { reliable, unreliabilityOf } from '../run/network-conditions.js';
import type { Models } from '../run/simulate.js';
import { changedParams } from './candidates/measure.js';
import { isAboutSafety } from './candidates/parts.js';
import { DESIGN_PASSES } from './candidates.js';
import { type CaseOptions, runCase } from './case.js';
import { calmed } from './controls.js';
import type { TrialOptions } from './explicit/trials.js';
import { keyOf, type Shrunk, shrink, TRIES_MAX } from './shrink.js';

/** How a case fails. */
interface Evidence {
  /** The explanation of the failure, without its numbers and the names of nodes. */
  readonly explanation: string;
  /** Whether each fault had an effect. */
  readonly hits: readonly boolean[];
  /** The kinds of write that crashes have lost, such as `db append wal`. */
  readonly lost: readonly string[];
  /** The fields that restarts have changed, such as `db votedFor`. */
  readonly forgotten: readonly string[];
  /** The digest of the run, and its number of events. */
  readonly digest: string;
}

/** Takes one possible cause of a failure away. */
type Removal = (scenario: Scenario) => Scenario;

/** @param first the case before any shrinking */
export function simplerDesign(
  shrunk: Shrunk,
  first: Scenario,
  models: Models,
  signature: string,
  { goOn = () => true, isSame, ...options }: TrialOptions,
): Shrunk {
  if (!goOn(shrunk.tried)) return { ...shrunk, finished: false };
  const { scenario: frozen } = shrunk;
  const fails = (scenario: Scenario) =>
    runCase(scenario, models, options).failures.some((each) => each.signature === signature);
  const needed = removalsOf(frozen, first).filter((remove) => !fails(remove(frozen)));
  const original = evidenceOf(frozen, models, signature, options);
  // If the design fails whatever is taken away, no run can tell its bug from a new one.
  if (original === undefined || needed.length === 0) return shrunk;
  let best = { scenario: frozen, digest: original.digest };
  const failsAlike = (candidate: Scenario): boolean => {
    if (needsConsumers(frozen) && losesConsumers(frozen, candidate, models)) return false;
    const evidence = evidenceOf(candidate, models, signature, options);
    if (evidence === undefined || !isAlike(evidence, original)) return false;
    // A parameter may switch off the very mechanism that is flawed, so it is reset only if the run does not depend on it.
    if (isAboutSafety(frozen) && resetsParams(best.scenario, candidate) && evidence.digest !== best.digest)
      return false;
    if (needed.some((remove) => fails(remove(candidate))) || !isSame(candidate)) return false;
    // Faults move to other nodes of their group if theirs are removed.
    const { faults } = candidate;
    if (keyOf(faults) !== keyOf(best.scenario.faults) && !fails({ ...frozen, faults })) return false;
    best = { scenario: candidate, digest: evidence.digest };
    return true;
  };
  const { scenario, tried, finished } = shrink(frozen, failsAlike, {
    models,
    passes: DESIGN_PASSES,
    goOn: (count) => count < TRIES_MAX && goOn(shrunk.tried + count),
  });
  return { scenario, tried: shrunk.tried + tried, finished: finished && shrunk.finished };
}

/** A queue that nobody reads fills up and delivers nothing, which alone violates any expectation of progress. */
const needsConsumers = (scenario: Scenario): boolean =>
  !isAboutSafety(scenario) || scenario.expect.some(({ kind }) => kind === 'eventually');

/** Whether a queue or a log remains, but none of its consumers. */
function losesConsumers(before: Scenario, after: Scenario, models: Models): boolean {
  const isRead = (scenario: Scenario, { name, model, params }: NodeGroup) =>
    pullersOf(scenario, name).length > 0 ||
    consumerParamsOf(models.get(model)).some((param) => groupsNamed(params[param]!).length > 0);
  return after.nodes.some(
    (group) =>
      !isRead(after, group) && before.nodes.some((each) => each.name === group.name && isRead(before, each)),
  );
}

/** Removes each fault, the unreliability of the network, or all of these together with the concurrency of clients. */
function removalsOf({ faults, network }: Scenario, first: Scenario): readonly Removal[] {
  const ofFaults = faults.map(
    (_, i): Removal =>
      (scenario) => ({ ...scenario, faults: withoutFaults(scenario.faults, new Set([i])) }),
  );
  const ofNetwork: Removal = (scenario) => ({ ...scenario, network: reliable(scenario.network) });
  // A bound such as `staleness(app) < 4s` cannot fail in a short run.
  const ofAll: Removal = (scenario) => calmed(scenario, first.duration);
  return [...ofFaults, ...(unreliabilityOf(network).length > 0 ? [ofNetwork] : []), ofAll];
}

const NODE = /[\w.-]+\/\d+\b/g;
/** Matches a number with its unit of time, and the plural of the following word. */
const NUMBER = /\d+(?:[.,]\d+)*(?: ?(?:[nµm]?s|min|h)\b)?(?: ([a-z]+?)s?\b)?/g;

/** Returns `undefined` if the case does not fail with this signature. */
function evidenceOf(
  scenario: Scenario,
  models: Models,
  signature: string,
  options: CaseOptions,
): Evidence | undefined {
  const lost = new Set<string>();
  const forgotten = new Set<string>();
  const journal: Journal = {
    // Before its period, a journal receives only crashes and restarts.
    from: Infinity,
    to: Infinity,
    add({ node, event, changes }, { nodes }) {
      const { name } = nodes[node]!.group;
      if (event.kind === 'crash')
        for (const write of event.lost) lost.add(`${name} ${write.kind} ${write.name}`);
      for (const { path } of changes) forgotten.add(`${name} ${shapeOf(path.slice(0, 1))}`);
    },
    log() {},
  };
  const { failures, faults, digest, events } = runCase(scenario, models, { ...options, journal });
  const failure = failures.find((each) => each.signature === signature);
  return (
    failure && {
      explanation: failure.explanation.replace(NODE, 'node').replace(NUMBER, '# $1'),
      hits: faults.map(({ hit }) => hit),
      lost: [...lost].sort(),
      forgotten: [...forgotten],
      digest: `${digest} ${events}`,
    }
  );
}

/** A simpler design has less state, so its restarts may forget less. */
const isAlike = (simpler: Evidence, original: Evidence): boolean =>
  simpler.explanation === original.explanation &&
  keyOf([simpler.hits, simpler.lost]) === keyOf([original.hits, original.lost]) &&
  simpler.forgotten.every((field) => original.forgotten.includes(field));

/**
 * Whether a group has another value for a parameter. Steps and structures do not count. A list of node groups counts if
 * requests still reach one of them, because the group then runs without a peer that exists.
 */
function resetsParams(before: Scenario, after: Scenario): boolean {
  const isUsed = (name: string) =>
    after.clients.some(({ target }) => reachedFrom(after.nodes, target).has(name));
  const counts = (setting: ParamSetting) =>
    typeof setting !== 'object' || ('nodes' in setting && setting.nodes.some(isUsed));
  return after.nodes.some((group) => {
    const { params } = before.nodes.find(({ name }) => name === group.name)!;
    return changedParams(group, params).some((name) => counts(params[name]!));
  });
}
