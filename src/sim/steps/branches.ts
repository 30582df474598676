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

export class Branches {
  private readonly rare: readonly RareBranch[];
  /** The branch that the next request must take. Once it has, its retries take that branch too. */
  private forced: { readonly index: number; seed?: number; purpose?: number } | undefined = undefined;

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
      const force = () => {
        this.forced = { index };
        return true;
      };
      return { index, episode: declare({ name, force }) };
    });
  }

  /** The index of the branch for a request, or the number of branches if it takes none. */
  choose(seed: number, purpose: number): number {
    const { shares } = this;
    let index = 0;
    for (let draw = drawFrom(seed, purpose); index < shares.length && draw >= shares[index]!; index++)
      draw -= shares[index]!;
    return this.rare.length === 0 ? index : this.counted(index, seed, purpose);
  }

  private counted(drawn: number, seed: number, purpose: number): number {
    const { forced } = this;
    const isRepeated = forced?.seed === seed && forced.purpose === purpose;
    // A retry belongs to the episode that the first attempt has begun.
    if (isRepeated) return forced.index;
    const isForced = forced !== undefined && forced.seed === undefined;
    if (isForced) Object.assign(forced, { seed, purpose });
    const taken = isForced ? forced.index : drawn;
    for (const { index, episode } of this.rare) {
      episode.chanced(this.shares[index]!);
      if (index === taken) episode.occurred();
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
