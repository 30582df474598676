/** Writes unstated values into a scenario: those of an ordinary deployment, those of a hunt, or those of another variant. */
import { cached } from '../../kernel/cached.js';
import type { Scenario } from '../scenario.js';
import { settingOf, type Unstated } from './unstated.js';

/** Gives the scenario the ordinary values of `unstated`, and records that the file does not state them. */
export const withUnstated = (scenario: Scenario, unstated: readonly Unstated[]): Scenario => ({
  ...withValues(scenario, unstated, 'ordinary'),
  unstated,
});

/**
 * Replaces the ordinary defaults with those that expose bugs: sticky clients, ten keys, timeouts of one second and
 * empty caches. They then count as stated, and so do the times. Each repetition of a fault becomes a fault of its own.
 */
export const withHuntDefaults = cached((scenario: Scenario): Scenario => {
  const { unstated, timing, ...rest } = scenario;
  if (unstated === undefined && timing === undefined) return scenario;
  const faults = rest.faults.map(({ repeats: _, ...fault }) => fault);
  return withValues({ ...rest, faults }, unstated ?? [], 'hunt');
});

/** Gives a variant the unstated timeouts of the scenario that it varies, so that only the varied values differ. */
export const withTimeoutsOf = (base: Scenario, variant: Scenario): Scenario =>
  withSharedTimeouts(variant, base, () => true);

/** Where neither of two designs states a timeout, gives both the longer one. */
export function withCommonTimeouts(a: Scenario, b: Scenario): readonly [Scenario, Scenario] {
  const isLonger = (offered: number, own: number) => offered > own;
  return [withSharedTimeouts(a, b, isLonger), withSharedTimeouts(b, a, isLonger)];
}

function withSharedTimeouts(
  scenario: Scenario,
  other: Scenario,
  takes: (offered: number, own: number) => boolean,
): Scenario {
  const offers = new Map(other.unstated?.map((each) => [settingOf(each), each]));
  const unstated = scenario.unstated?.map((own): Unstated => {
    const offer = offers.get(settingOf(own));
    if (own.watch?.kind !== 'timeout' || offer?.watch?.kind !== 'timeout' || !own.values || !offer.values)
      return own;
    const { timeout } = offer.watch;
    return takes(timeout, own.watch.timeout) ? { ...offer, watch: { ...own.watch, timeout } } : own;
  });
  return unstated === undefined ? scenario : withUnstated(scenario, unstated);
}

function withValues(scenario: Scenario, unstated: readonly Unstated[], use: 'ordinary' | 'hunt'): Scenario {
  const update = <Group extends { readonly name: string }>(group: Group): Group =>
    unstated.reduce(
      (result, { group: name, path, values }) =>
        name === group.name && values ? (withValueAt(result, path, values[use]) as Group) : result,
      group,
    );
  // A policy that held nothing but an ordinary timeout was not in the file.
  const nodes = scenario.nodes.map(update).map((group) => ({
    ...group,
    calls: Object.fromEntries(Object.entries(group.calls).filter(([, own]) => Object.keys(own).length > 0)),
  }));
  return { ...scenario, nodes, clients: scenario.clients.map(update) };
}

/** Returns a copy with the value at the path. The value `undefined` removes the last key. */
export function withValueAt(data: unknown, [key, ...below]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const copy: Record<string, unknown> = { ...(data as object) };
  copy[key] = withValueAt(copy[key], below, value);
  return Object.fromEntries(Object.entries(copy).filter(([name, own]) => name !== key || own !== undefined));
}
