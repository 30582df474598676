/** Asks the families for the state in which the nodes of a scenario begin. All runs of the scenario share the answer. */

import type { RunRecord } from '../../../analysis/run-record.js';
import { cached } from '../../../kernel/cached.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import type { InitialState, Preparation, Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { isSameData } from '../same-data.js';
import { clockListener, withClockListener } from './clock-listener.js';

type Simulate = (
  scenario: Scenario,
  models: Models,
  options: { readonly seed: string; readonly addressSeed: string; readonly preparation: Preparation },
) => { readonly record: RunRecord };

/** A search loads a variant again for each of its phases, so the preparations of the last few variants are kept. */
const RECENT_MAX = 4;
const recent: {
  readonly content: unknown;
  readonly simulate: Simulate;
  readonly preparation: Preparation;
}[] = [];

/** Returns `undefined` if every node begins in its model's default initial state. */
export const preparationOf = cached(
  (whole: Scenario, models: Models, simulate: Simulate): Preparation | undefined => {
    // The initial state does not depend on these parts, so control runs and other fault plans can share it.
    const scenario = {
      ...whole,
      warmUp: preparedAt(whole),
      warmUpBy: { kind: 'time' } as const,
      duration: preparedAt(whole) + PILOT_LENGTH_MAX,
      faults: [],
      expect: [],
      observe: [],
      report: [],
      unstated: whole.unstated?.filter(({ watch }) => watch?.kind === 'popularity') ?? [],
      timing: undefined,
    };
    const content = [{ ...scenario, maxEvents: 0 }, models];
    const known = recent.find((each) => each.simulate === simulate && isSameData(each.content, content));
    const preparation = known?.preparation ?? prepare(scenario, models, simulate, whole.duration);
    if (!known && preparation && recent.push({ content, simulate, preparation }) > RECENT_MAX) recent.shift();
    return preparation;
  },
);

/** The longest that a pilot run needs to be, in place of the duration. */
const PILOT_LENGTH_MAX: Duration = 600 * SECOND;

/** The initial state suits the clients that are active when the measurement begins. They have been since this instant. */
export const preparedAt = ({ clients, warmUp }: Scenario): Instant =>
  Math.max(0, ...clients.flatMap(({ from, until }) => [from, until]).filter((at) => at <= warmUp));

function prepare(
  scenario: Scenario,
  models: Models,
  simulate: Simulate,
  duration: Instant,
): Preparation | undefined {
  const outer = clockListener();
  const all: Preparation[] = [];
  const soFar: InitialState = (...node) => all.map(({ initial }) => initial?.(...node)).find(isDefined);
  const pilot = (variant: Scenario, seed: string, own: InitialState) =>
    withClockListener(
      // The scenario's own run has not begun. The listener may still abandon a pilot run.
      () => outer?.({ now: 0, duration }),
      () => {
        const initial: typeof own = (...node) => own(...node) ?? soFar(...node);
        const preparation = { initial, facts: new Map() };
        return simulate(variant, models, { seed, addressSeed: 'pilot', preparation }).record;
      },
    );
  for (const preparer of scenario.families.flatMap(({ preparations }) => preparations)) {
    const prepared = preparer(scenario, pilot);
    if (prepared) all.push(prepared);
  }
  if (all.length === 0) return undefined;
  return {
    ...(all.some(({ initial }) => initial) && { initial: soFar }),
    later: (group) => all.map(({ later }) => later?.(group)).find(isDefined),
    facts: new Map(all.flatMap(({ facts }) => [...facts])),
    starts: all.flatMap(({ starts = [] }) => starts),
  };
}

const isDefined = (value: unknown): boolean => value !== undefined;
