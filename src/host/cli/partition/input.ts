/** The parsed arguments of `foretell partition`. */
import type { Algorithm, Change, Keys, Layout } from '../../../../models/kit/partitioners/index.js';

export interface PartitionOptions {
  readonly algorithm: Algorithm;
  readonly layout: Layout;
  readonly keys: Keys;
  readonly changes: readonly Change[];
  readonly replicas: number | undefined;
  /** Whether node ids are numbers, because `--nodes` was a count. */
  readonly numbered: boolean;
}
