/** What the readers of a scenario's keys share while they read one file. */
import type { PlacedContext } from '../sim/declared-groups.js';
import type { Changes, Ignored } from './changes.js';

export interface ScenarioContext extends PlacedContext, Changes {
  /** Collects the settings that are accepted without effect. */
  readonly ignored: Ignored[];
  /** The release that wrote a replay file, whose defaults apply. */
  readonly writer?: string | undefined;
  /** Set for a replay file of a release whose network behaved differently. */
  readonly hasFormerNetwork?: boolean;
  /** Whether a hunt has written the file. */
  readonly isRecorded?: boolean;
  /** Set by `start: cold` at the top level. */
  readonly isCold?: boolean;
  /** The duration of the run in ns, once it has been read. */
  readonly duration?: number | undefined;
}
