/** Finds how many nodes are needed for the highest load in a scenario file, if that load is above the limit. */
import type { Needs } from '../../../analysis/results/limit.js';
import { resizerOf } from '../../../scenario/resized.js';
import { accepts, ifMistake, sweepOf } from '../../../scenario/source.js';
import { type Load, loadOf } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { axisNear, axisOf } from '../size/axis.js';
import { runSizing, type Sizing } from '../size/run.js';

/** The search tries at most this multiple of the node count that linear scaling predicts. */
const BEYOND = 2;

/**
 * Finds how many nodes the bottleneck group needs to sustain the scenario's highest load.
 *
 * @param loads the highest load that the current nodes sustain, and the lowest above it that fails
 * @param group the group that has the bottleneck
 */
export async function needsOf(
  sizing: Sizing,
  load: Load,
  { held, fails }: { readonly held: number; readonly fails: number },
  group: string,
  runner: Runner,
): Promise<Needs | undefined> {
  const { source, request } = sizing;
  const { scenario, models } = source.loadAgain(sizing.fixed);
  // The `count` of a group that a model resizes is only its initial size.
  if (resizerOf(group, scenario.nodes, models) !== undefined) return undefined;
  const nodes = scenario.nodes.find(({ name }) => name === group);
  const highest = await highestLoad(sizing, load);
  if (nodes === undefined || highest.load < fails) return undefined;
  const estimate = Math.ceil((nodes.count * highest.load) / held);
  const range = { from: nodes.count, to: BEYOND * estimate, whole: true, open: false };
  const axis = axisNear(
    axisOf({ path: `nodes.${group}.count`, ...range, before: '', after: '' }),
    estimate,
    1.1,
  );
  const fixed = [...sizing.fixed, ...load.settingsAt(highest.load)];
  if (!accepts(source, [...fixed, ...axis.settingsAt(range.to)])) return undefined;
  const sized = await runSizing(
    { ...sizing, fixed, axis, request: { ...request, goal: 'smallest', precision: 0 }, isFollowUp: true },
    runner,
  );
  if (sized === undefined || sized.interrupted || sized.undecided) return undefined;
  return {
    ...highest,
    group,
    count: sized.chosen?.number ?? null,
    most: Math.max(...sized.tried.map(({ number }) => number)),
  };
}

/** Finds the highest load in the file, including the named variants in its `sweep` mapping. */
async function highestLoad({ source, fixed }: Sizing, load: Load): Promise<Pick<Needs, 'name' | 'load'>> {
  let highest: Pick<Needs, 'name' | 'load'> = { name: null, load: load.stated };
  for (const { path, values } of await sweepOf(source))
    for (const value of path.includes('.') ? [] : values) {
      // Settings from the command line are applied last, so they take precedence.
      const other = await source
        .load([{ path, value }, ...fixed])
        .then(({ scenario }) => loadOf(scenario), ifMistake(undefined));
      if (other?.unit === load.unit && other.stated > highest.load)
        highest = { name: value, load: other.stated };
    }
  return highest;
}
