/** The trait that lets reports compare a quorum system with theory. */
import { defineTrait, type ParamsSpec, type SettingsOf, type TraitValue } from '../../src/model/index.js';

/**
 * Names the model parameters from which stale reads can be predicted: the quorum sizes, the probe times, and the four
 * message delays of the WARS model (write, ack, read, response). `plain` returns whether requests go to all replicas
 * or to a random quorum. It returns `undefined` if other settings make the prediction inapplicable.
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
   * The names of the three measures that theory predicts: the share of reads that saw a write, by time since the write;
   * the share of reads that missed it; and the share of reads that returned one of the last k versions.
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
