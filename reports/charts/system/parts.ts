/**
 * Splits the diagram of a large system into parts, each of which fits a printed page with legible labels.
 *
 * Each arrow is in exactly one part, together with both of its groups. The arrows are taken in the order of a
 * depth-first search, so that a service and what it calls stay together.
 */

import type { Diagram } from '../../../src/analysis/results/diagram.js';
import { greatest, put } from '../../../src/kernel/collect.js';
import { listed } from '../text.js';
import { barOf, factorAt, faultsOf } from './labels.js';
import { SCALE_MIN, scaleOnPage } from './layout.js';
import { type Excerpt, sceneOf } from './scene.js';

export interface Part {
  readonly diagram: Diagram;
  /** Absent if the part is the whole diagram. `left` counts the arrows that are in no part. */
  readonly excerpt?: Excerpt & { readonly number: number; readonly count: number; readonly left: number };
}

/** An edge or a link, with its distance from the clients. A group without any has an arrow to itself. */
interface Arrow {
  readonly ends: { readonly from: string; readonly to: string };
  readonly depth: number;
}

/** No page holds more groups than this, so no layout is tried. */
const GROUPS_MAX = 22;
/** The first attempt at a part has this many groups or arrows. */
const TRIED = { groups: 15, arrows: 20 };
const PARTS_MAX = 24;

const known = new WeakMap<Diagram, readonly Part[]>();

export function partsOf(whole: Diagram): readonly Part[] {
  const parts = known.get(whole) ?? (isLegible(whole) ? [{ diagram: whole }] : split(whole));
  known.set(whole, parts);
  return parts;
}

const isLegible = (diagram: Diagram, excerpt?: Excerpt): boolean =>
  diagram.groups.length <= GROUPS_MAX && scaleOnPage(sceneOf(diagram, { excerpt })) >= SCALE_MIN;

const namesIn = (arrows: readonly Arrow[]) => new Set(arrows.flatMap(({ ends }) => [ends.from, ends.to]));

function split(whole: Diagram): Part[] {
  const all = arrowsOf(whole);
  const found: { diagram: Diagram; shared: readonly string[] }[] = [];
  let rest = all;
  while (rest.length > 0 && found.length < PARTS_MAX) {
    let length =
      rest.findLastIndex((_, i) => i < TRIED.arrows && namesIn(rest.slice(0, i + 1)).size <= TRIED.groups) +
      1;
    for (; ; length = Math.ceil(0.85 * length) - 1 || 1) {
      length = cutBefore(rest, length);
      const own = rest.slice(0, length);
      const outside = namesIn(all.filter((arrow) => !own.includes(arrow)));
      const shared = [...namesIn(own).intersection(outside)];
      const diagram = restricted(whole, own);
      if (length > 1 && !isLegible(diagram, { whole, notes: new Map(shared.map((name) => [name, ''])) }))
        continue;
      found.push({ diagram, shared });
      break;
    }
    rest = rest.slice(length);
  }
  return found.map(({ diagram, shared }, i) => {
    const noteOn = (name: string) => {
      const others = found.flatMap((other, j) => (j !== i && other.shared.includes(name) ? `${j + 1}` : []));
      if (others.length === 0) return 'has more arrows';
      return others.length > 2
        ? `in ${others.length} more parts`
        : `also in ${others.length > 1 ? 'parts' : 'part'} ${others.join(', ')}`;
    };
    const notes = new Map(shared.map((name) => [name, noteOn(name)]));
    return { diagram, excerpt: { whole, notes, number: i + 1, count: found.length, left: rest.length } };
  });
}

/** Gives up at most a third of a part to end it as near to the clients as possible, and so between two subsystems. */
function cutBefore(arrows: readonly Arrow[], lengthMax: number): number {
  const lengths = Array.from({ length: Math.floor(lengthMax / 3) + 1 }, (_, i) => lengthMax - i);
  return greatest(lengths, (length) => -(arrows[length]?.depth ?? -1))!;
}

function restricted(whole: Diagram, arrows: readonly Arrow[]): Diagram {
  const names = namesIn(arrows);
  const isIncluded = (ends: Arrow['ends']) => arrows.some((arrow) => arrow.ends === ends);
  return {
    ...whole,
    groups: whole.groups.filter(({ name }) => names.has(name)),
    edges: whole.edges.filter(isIncluded),
    links: (whole.links ?? []).filter(isIncluded),
  };
}

/** The way to the most notable group comes first. Small subsystems follow, and large ones last. */
function arrowsOf(diagram: Diagram): Arrow[] {
  const { groups, edges, links = [] } = diagram;
  const from = Map.groupBy([...edges, ...links], (each): string => each.from);
  const notable = greatest(groups, (group) =>
    factorAt(diagram, group.name)
      ? 3
      : faultsOf(diagram, group).length > 0
        ? 2
        : (barOf(group, undefined)?.utilisation ?? 0),
  )!;
  const ranks = new Map<string, number>();
  const rankOf = (name: string) => {
    if (ranks.has(name)) return ranks.get(name)!;
    const reached = new Set([name]);
    for (const each of reached) for (const { to } of from.get(each) ?? []) reached.add(to);
    return put(ranks, name, reached.size - (reached.has(notable.name) ? groups.length : 0));
  };
  const arrows: Arrow[] = [];
  const seen = new Set<string>();
  const visit = (name: string, depth: number) => {
    if (seen.has(name)) return;
    seen.add(name);
    for (const ends of (from.get(name) ?? []).toSorted((a, b) => rankOf(a.to) - rankOf(b.to))) {
      arrows.push({ ends, depth });
      visit(ends.to, depth + 1);
    }
  };
  for (const { name } of groups) visit(name, 0);
  const joined = namesIn(arrows);
  const alone = groups.filter(({ name }) => !joined.has(name));
  return [...arrows, ...alone.map(({ name }) => ({ ends: { from: name, to: name }, depth: 0 }))];
}

/** Says what a part shows, such as `the calls of checkout, payments and orders`. */
export function subjectOf({ edges, groups }: Diagram): string {
  const names = [
    ...new Set(edges.length > 0 ? edges.map(({ from }) => from) : groups.map(({ name }) => name)),
  ];
  const shown = names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} others`] : names;
  return `${edges.length > 0 ? 'the calls of ' : ''}${listed(shown)}`;
}
