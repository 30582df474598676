/** The choice of a `by chance` step, which all nodes of a group share in both engines. Each rare branch is an episode. */

import { drawFrom } from '../../kernel/hash.js';
import { percentNotation } from '../../language/quantity-format.js';
import type { Episode } from '../../model/episode.js';
import { type DeclareEpisode, RARE_SHARE } from '../../model/episode.js';
import { OTHER } from './compile.js';

interface RareBranch {
  readonly index: number;
  readonly episode: Episode;
}

export interface SharedEpisodes {
  sharedBy<T>(group: string, name: string, create: (declare: DeclareEpisode) => T): T;
}

/** Beyond this many requests in rare branches, the earlier ones are forgotten, so one that comes back counts once more. */
const DRAWN_MAX = 10_000;

export class Branches {
  private readonly rare: readonly RareBranch[];
  /** The branches that the next requests must take. */
  private readonly due: RareBranch[] = [];
  /** The requests that have been forced into a rare branch, and those that have taken one by chance. All their attempts share one draw. */
  private readonly forced = new Map<number, RareBranch>();
  private readonly drawn = new Set<number>();

  /** @param step its name, such as `request/by chance/1` */
  constructor(
    private readonly shares: readonly number[],
    step: string,
    declare: DeclareEpisode,
  ) {
    const [operation, , nth] = step.split(/\/(by chance)\//) as [string, string, string];
    this.rare = shares.flatMap((share, index) => {
      if (share === 0 || share > RARE_SHARE) return [];
      const isAmbiguous = nth !== '1' || shares.indexOf(share) < index;
      const name = `${percentNotation(share)} branch${operation === OTHER ? '' : ` of ${operation}`}${isAmbiguous ? ` (${nth}.${index + 1})` : ''}`;
      const force = () => this.due.push(branch) > 0;
      const branch: RareBranch = { index, episode: declare({ name, force }) };
      return branch;
    });
  }

  /** The index of the branch for a request, or the number of branches if it takes none. */
  choose(seed: number, purpose: number): number {
    const { shares } = this;
    const draw = drawFrom(seed, purpose);
    let index = 0;
    for (let rest = draw; index < shares.length && rest >= shares[index]!; index++) rest -= shares[index]!;
    return this.rare.length === 0 ? index : this.counted(index, draw);
  }

  /** A retry or a redelivery belongs to the episode that the first attempt has begun. */
  private counted(index: number, draw: number): number {
    const { forced, drawn, due, shares } = this;
    const earlier = forced.size > 0 ? forced.get(draw) : undefined;
    if (earlier !== undefined) {
      earlier.episode.recurred();
      return earlier.index;
    }
    if (shares[index]! <= RARE_SHARE) {
      if (drawn.has(draw)) return index;
      if (drawn.size === DRAWN_MAX) drawn.clear();
      drawn.add(draw);
    }
    const next = due.length > 0 ? due.shift() : undefined;
    if (next !== undefined) forced.set(draw, next);
    const taken = next?.index ?? index;
    for (const branch of this.rare) {
      branch.episode.chanced(shares[branch.index]!);
      if (branch.index === taken) branch.episode.occurred();
    }
    return taken;
  }
}

export const branchesOf = (
  episodes: SharedEpisodes,
  group: string,
  step: string,
  shares: readonly number[],
): Branches =>
  episodes.sharedBy(group, `${step} ${shares}`, (declare) => new Branches(shares, step, declare));
