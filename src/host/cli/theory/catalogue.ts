/** Finds theories by name. */
import { didYouMean } from '../../../language/suggest.js';
import { UsageError } from '../exit.js';
import type { Definition } from './definition.js';
import { DISCIPLINES } from './disciplines.js';
import { NETWORKS } from './networks.js';
import { QUORUMS } from './quorums.js';
import { SINGLE_STATION } from './single-station.js';

export const CATALOGUE: readonly Definition[] = [...SINGLE_STATION, ...DISCIPLINES, ...NETWORKS, ...QUORUMS];

export interface Found {
  readonly definition: Definition;
  /** Arguments contained in the name: `M/M/3` has three servers. */
  readonly given: ReadonlyMap<string, string>;
}

/** Finds a theory by its name, an alias, or a variant in Kendall's notation. */
export function findTheory(written: string): Found {
  const lower = written.toLowerCase();
  const named = CATALOGUE.find(({ name, aliases = [] }) =>
    [name, ...aliases].some((each) => each.toLowerCase() === lower),
  );
  if (named !== undefined) return { definition: named, given: new Map() };
  for (const definition of CATALOGUE) {
    const match = definition.kendall?.exec(written);
    if (match === null || match === undefined) continue;
    const groups = Object.entries(match.groups ?? {});
    return { definition, given: new Map(groups.filter(([, text]) => /^(\d+|inf)$/i.test(text ?? ''))) };
  }
  const names = CATALOGUE.flatMap(({ name, aliases = [] }) => [name, ...aliases]);
  const meant = didYouMean(written, names);
  throw new UsageError(`there is no theory "${written}"; ${meant ?? '`foretell theory` lists all theories'}`);
}
