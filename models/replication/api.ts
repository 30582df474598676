/** What a quorum system declares, so that theory can be shown beside its results. Published as `foretell/families/replication`. */
import { defineTrait, type ParamsSpec, type SettingsOf, type TraitValue } from '../../src/model/index.js';

/**
 * The parameters, by name, that make a model a quorum system with known theory: how many replicas must answer, the four
 * delays of the WARS model, and when a write is looked for. `plain` tells whether all other parameters are compatible:
 * all replicas are asked, or a random quorum.
 */
export interface Quorums<P extends ParamsSpec = ParamsSpec, Measure = string> {
  readonly replicas: keyof P & string;
  readonly r: keyof P & string;
  readonly w: keyof P & string;
  readonly write: keyof P & string;
  readonly ack: keyof P & string;
  readonly read: keyof P & string;
  readonly response: keyof P & string;
  readonly probes: keyof P & string;
  /**
   * The measures that theory predicts: reads that saw a write, by the time since; reads that missed it; reads of one of
   * the last k versions.
   */
  readonly sees: Measure;
  readonly misses: Measure;
  readonly within: Readonly<Record<number, Measure>>;
  readonly plain: (settings: SettingsOf<P>) => 'all' | 'random' | undefined;
}

export const quorumsTrait = defineTrait<Quorums>('replication/quorums');

/** The trait that makes a model a quorum system. */
export const quorumSystem = <P extends ParamsSpec, Measure extends string>(
  declared: Quorums<P, Measure>,
): TraitValue => quorumsTrait(declared as unknown as Quorums);
