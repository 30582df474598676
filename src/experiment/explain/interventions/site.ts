/** Turns one declared change to one value of a scenario into a candidate, with its paths, sizes and labels. */

import type { Factor } from '../../../analysis/results/advice.js';
import type { Change, ChangeRole } from '../../../model/change.js';
import { withInherited } from '../../../scenario/settings.js';
import { numbersIn } from '../../../scenario/vary.js';
import type { Candidate, Editable } from './candidate.js';
import type { Rung } from './ladder.js';
import { ladderOf } from './ladder.js';

/** The largest factor by which a number is changed. */
const FACTOR_MAX: Readonly<Record<ChangeRole, number>> = {
  setting: 100,
  limit: 100,
  hardware: 16,
  work: 10,
  environment: 10,
};

/** A value that changes apply to. */
export interface Site extends Pick<Factor, 'subject' | 'group' | 'callee'> {
  /** The path of the mapping that holds the value and its sibling parameters. */
  readonly section: string;
  readonly key: string;
  /** The value if the file does not mention it. */
  readonly byDefault: unknown;
  readonly isDistribution?: boolean;
  readonly weight?: number;
  readonly factorMax?: number;
  /** What less of this hardware gives up, besides capacity. */
  readonly lossIfLess?: string;
  /** Returns the whole value at the path, if the site is only a part of it. */
  embed?(text: string): string;
}

/** The values of a file. */
export interface Stated {
  readonly values: ReadonlyMap<string, string>;
  /** Returns the path to set. The copies of a stack change together, unless a copy overrides the value. */
  pathOf(path: string): string;
}

export function statedIn({ source, settings }: Editable): Stated {
  const [own, copies] = [source.values(settings), source.copies(settings)];
  return {
    values: new Map(withInherited(own, copies).map(({ path, value }) => [path, value])),
    pathOf(path) {
      const keys = path.split('.');
      if (!copies.has(keys[1]!) || own.some((each) => each.path === path)) return path;
      return keys.map((key) => copies.get(key) ?? key).join('.');
    },
  };
}

/** Applies a declared change to a value. Hardware also gets the opposite change, which saves money. */
export function ofSite(site: Site, declared: Change, stated: Stated): Candidate[] {
  const { section, key, subject, group, callee, byDefault, weight = 1 } = site;
  const { role, to, against, givesUp, from, resource } = declared;
  const inFile = stated.values.get(`${section}.${key}`);
  const value = inFile ?? (typeof byDefault === 'object' ? undefined : byDefault?.toString());
  // A value with arguments, such as `zone(pending=20)`, counts as its keyword.
  if (from !== undefined && !from.map(String).includes(value?.split('(')[0] ?? '')) return [];
  const others = Object.entries(declared.with ?? {});
  const steps = rungsOf(site, declared, value).map(({ text, factor }) => ({
    label: [
      labelOf(subject, declared, value, text),
      ...others.map(([name, own]) => `with ${name}: ${own}`),
    ].join(', '),
    settings: [[key, site.embed?.(text) ?? text], ...others].map(([name, own]) => ({
      path: stated.pathOf(`${section}.${name}`),
      value: String(own),
    })),
    factor,
  }));
  const candidate: Candidate = {
    factor: {
      subject,
      role,
      ...(value && { value }),
      ...(group && { group }),
      ...(callee && { callee }),
      ...(resource && { resource }),
      ...(role === 'hardware' && to === 'less' && { isExcess: true }),
    },
    against,
    ...(givesUp && { givesUp }),
    steps,
    direction: typeof to === 'string' ? to : 'other',
    isStated: inFile !== undefined,
    // One of the other values may be enough, so that is tried first.
    weight: others.length > 0 ? 0.4 * weight : weight,
  };
  const opposite =
    role === 'hardware' && to === 'more'
      ? ofSite(
          site,
          { role, to: 'less', against: ['cost'], ...(site.lossIfLess && { givesUp: site.lossIfLess }) },
          stated,
        )
      : [];
  return steps.length === 0 ? opposite : [candidate, ...opposite];
}

function rungsOf(
  { isDistribution = false, factorMax }: Site,
  { to, role, start }: Change,
  value = '',
): readonly Rung[] {
  if (typeof to === 'object')
    return String(to.value) === value ? [] : [{ text: String(to.value), factor: 1 }];
  if (start === undefined || numbersIn(value).some(({ number }) => number > 0))
    return ladderOf(value, to, factorMax ?? FACTOR_MAX[role], isDistribution);
  const below = to === 'more' ? ladderOf(String(start), 'less', FACTOR_MAX[role], isDistribution) : [];
  return [
    ...below.map(({ text, factor }) => ({ text, factor: 1 / factor })).reverse(),
    { text: String(start), factor: 1 },
    ...ladderOf(String(start), to, factorMax ?? FACTOR_MAX[role], isDistribution),
  ];
}

function labelOf(subject: string, { to }: Change, before: string | undefined, after: string): string {
  if (before === undefined || before === 'none') return `set ${subject} to ${after}`;
  return `${to === 'more' ? 'raise' : to === 'less' ? 'reduce' : 'change'} ${subject} from ${before} to ${after}`;
}
