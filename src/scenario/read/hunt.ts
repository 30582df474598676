/**
 * Reads the key `hunt`, which defines what `foretell hunt` varies from seed to seed. `foretell run` ignores it.
 *
 *     hunt:
 *       faults: 0..4
 *       kinds: [partition, crash]
 *       vary: { nodes.db.params.reads: [log, lease], nodes.db.params.heartbeat: 10ms..200ms }
 *       sometimes: ['db: a snapshot is installed during partition']
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Node } from '../../language/document.js';
import { durationNotation } from '../../language/quantity-format.js';
import { readSettings } from '../../language/read-settings.js';
import type { Reported } from '../../language/section.js';
import { isNull, join, received } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { type AnyModel, conditionsOf } from '../../model/model.js';
import { type AnyFault, type Fault, faultsWith, isInstant } from '../../sim/faults/index.js';
import { outage } from '../../sim/faults/outage.js';
import type { ScenarioContext } from '../context.js';
import { keywordsOf } from '../family.js';
import { HUNT } from '../keys/hunt.js';
import type { Hunting, Scenario } from '../scenario.js';
import type { Check } from './sweep.js';
import { readVary } from './vary.js';

const nameOf = ({ name }: AnyFault): string => name;

/** The default settings of a hunt. */
export const huntingOf = ({
  nodes,
  families,
  regions = [],
}: Pick<Scenario, 'nodes' | 'families' | 'regions'>): Hunting => ({
  faults: { min: 0, max: 12 },
  kinds: faultsWith(faultsOf(families))
    .filter(
      ({ name, isDrawnByDefault = true }) => isDrawnByDefault || (name === outage.name && regions.length > 0),
    )
    .map(nameOf),
  ownFaults: faultsOf(families),
  targets: nodes.map(({ name }) => name),
  network: true,
  workload: true,
  vary: [],
  progress: undefined,
  sometimes: [],
});

const faultsOf = (families: Scenario['families']) => keywordsOf(families).fault as readonly AnyFault[];

/** Maximum number of combinations of varied values; each becomes a scenario. */
export const MOST_VARIANTS = 1000;

export interface HuntSurroundings {
  readonly scenario: Scenario;
  readonly models: ReadonlyMap<string, AnyModel>;
  /** Checks that the file is valid with a varied value. It is `undefined` if settings may replace the varied values. */
  readonly check: Check | undefined;
  /** One scenario for each varied value. `sometimes` may name a condition that exists in only one of these scenarios. */
  readonly variants: readonly Scenario[];
  /** The value at a path of the file as text; `undefined` if it is missing or not a scalar. */
  readonly textAt: (path: string) => string | undefined;
}

/** Reads `hunt`. The rest of the file must be valid. */
export function readHunt(
  context: ScenarioContext,
  node: Node | undefined,
  around: HuntSurroundings,
): Hunting {
  const { scenario, check = () => [] } = around;
  const byDefault = huntingOf(scenario);
  if (node === undefined || isNull(node)) return byDefault;
  const section = readSettings(context, node, 'hunt', HUNT, node.offset);
  const { faults, kinds, network, workload, progress, exhaustive } = section.values;
  const read: Reading = { ...around, context, at: (key) => section.node(key as 'faults') };
  const vary = readVary(context, section.node('vary'), check, around.textAt);
  const allKinds = faultsWith(byDefault.ownFaults).map(nameOf);
  checkVariants(read, vary);
  if (progress !== undefined) checkProgress(read, progress);
  return {
    faults: faults ?? byDefault.faults,
    ownFaults: byDefault.ownFaults,
    kinds: kinds === undefined ? byDefault.kinds : allKinds.filter((kind) => kinds.includes(kind)),
    targets: readTargets(read, section.values.targets) ?? byDefault.targets,
    network: network !== 'as-is',
    workload: workload !== 'as-is',
    vary,
    progress,
    sometimes: readSometimes(read, section.values.sometimes ?? []),
    ...(exhaustive && { exhaustive }),
  };
}

interface Reading extends HuntSurroundings {
  readonly context: ScenarioContext;
  /** The node of a key under `hunt`. */
  at(key: string): Node | undefined;
}

/** Reports a problem at a key under `hunt`, or at one item of that key's list. */
function report({ context, at }: Reading, key: string, problem: Omit<Reported, 'received'>, item?: number) {
  const node = at(key);
  const inner = node?.kind === 'list' && item !== undefined ? node.items[item] : node;
  if (inner === undefined) return;
  const path = join('hunt', key);
  const shown = { ...problem, received: received(inner) };
  context.report(inner, item === undefined ? path : join(path, item), shown);
}

function checkVariants(read: Reading, vary: Hunting['vary']): void {
  const combinations = vary.reduce((product, { values }) => product * values.length, 1);
  if (combinations <= MOST_VARIANTS) return;
  const hint = `the listed values form ${combinations} combinations`;
  report(read, 'vary', { expected: `at most ${MOST_VARIANTS} combinations of values`, hint });
}

/** Checks that the run has room for a phase with faults and a fault-free phase, each at least `progress` long. */
function checkProgress(read: Reading, progress: Duration): void {
  const { duration, faults } = read.scenario;
  if (duration < 2 * progress) {
    const hint = `the run needs one phase with faults and one without, each at least this long, but its duration is ${durationNotation(duration)}`;
    report(read, 'progress', { expected: 'at most half the duration', hint });
    return;
  }
  const late = faults.find((fault) => endOf(fault) > duration - progress);
  if (late === undefined) return;
  const expected = 'a duration that fits between the end of the last fault and the end of the run';
  report(read, 'progress', { expected, hint: `${late.text} may end too late` });
}

/**
 * Returns the latest time at which a fault can end. If no node matches at first, the fault may start late by up to its
 * own duration.
 */
function endOf({ at, duration, action }: Fault): Instant {
  if (duration !== undefined) return at + 2 * duration;
  return isInstant(action) ? at : Infinity;
}

function readTargets(read: Reading, targets: readonly string[] | undefined): Hunting['targets'] | undefined {
  const known = read.scenario.nodes.map(({ name }) => name);
  targets?.forEach((target, item) => {
    if (known.includes(target)) return;
    const clients = read.scenario.clients.some(({ name }) => name === target);
    const hint = clients ? 'faults target only node groups' : didYouMean(target, known);
    report(read, 'targets', { expected: `a node group: ${oneOf(known)}`, hint }, item);
  });
  return targets && known.filter((name) => targets.includes(name));
}

/** Reads the conditions that the hunt must reach, and returns them under the names used in results. */
function readSometimes(read: Reading, texts: readonly string[]): readonly string[] {
  return texts.map((text, item) => {
    const [, group = '', rest = ''] = /^([^:]*):(.*)$/s.exec(text) ?? [];
    const name = group.trim();
    const names = read.scenario.nodes.map((each) => each.name);
    if (names.includes(name)) checkCondition(read, name, rest.trim(), item);
    else {
      const expected = `"GROUP: CONDITION", where GROUP is ${oneOf(names)}`;
      report(read, 'sometimes', { expected, hint: didYouMean(name, names) }, item);
    }
    return `${name}: ${rest.trim()}`;
  });
}

/** Checks that the group's model declares the condition, optionally followed by `during KIND`. */
function checkCondition(read: Reading, name: string, text: string, item: number): void {
  const declared = declaredBy(read, name);
  const kinds = faultsWith(faultsOf(read.scenario.families)).map(nameOf);
  // Skip the check if there are settings, because the model may declare the condition for other parameter values.
  if (declared.includes(text) || read.check === undefined) return;
  const [, condition = text, kind] = /^(.*) during (\S+)$/.exec(text) ?? [];
  const wrong = (expected: string, hint: string | undefined): void =>
    report(read, 'sometimes', { expected, hint }, item);
  if (!declared.includes(condition)) {
    const [first = 'the model declares no conditions'] = declared;
    const hint = didYouMean(condition, declared) ?? first;
    wrong(`a condition that the model of ${name} declares`, hint);
  } else if (!kinds.some((each) => each === kind))
    wrong(`a kind of fault: ${oneOf(kinds)}`, didYouMean(kind ?? '', kinds));
}

/** The conditions that the group's model declares with the file's parameters or with varied ones. */
function declaredBy({ scenario, variants, models }: Reading, name: string): readonly string[] {
  const groups = [scenario, ...variants].flatMap(({ nodes }) => nodes.filter((group) => group.name === name));
  return [...new Set(groups.flatMap(({ model, params }) => conditionsOf(models.get(model)!, params)))];
}
