/** The values that a scenario file leaves out, and that can decide an answer. Plain data. */
import type { Duration } from '../../kernel/time.js';

export interface Unstated {
  readonly section: 'nodes' | 'clients';
  readonly group: string;
  /** The keys below the group, such as `calls`, `db` and `timeout`. They are the same in the file and in a `Scenario`. */
  readonly path: readonly string[];
  /** The value in the notation of scenario files. */
  readonly text: string;
  /** Set if the value differs between hunts and other runs. `undefined` leaves it to the call engine. */
  readonly values?: { readonly ordinary: unknown; readonly hunt: unknown };
  /** How a run shows that the value acted. */
  readonly watch?: Watch | undefined;
}

export type Watch =
  /** Requests to these groups, or their handshakes, reach this timeout. */
  | {
      readonly kind: 'timeout';
      readonly callees: readonly string[];
      readonly timeout: Duration;
      readonly isHandshake?: true | undefined;
    }
  /** The balancer chooses a node of these groups that is down. */
  | { readonly kind: 'balancer'; readonly callees: readonly string[] }
  /** A resource with this capacity per node rejects work, or makes it wait. */
  | {
      readonly kind: 'limit';
      readonly resource: string;
      readonly capacity: number;
      readonly limitsHandshakes: boolean;
    }
  /** A node uses more than one unit of an unlimited resource on average. */
  | { readonly kind: 'unlimited'; readonly resource: string; readonly isHardware: boolean }
  /** The resource `work` has work that costs nothing at another resource, which is busy. */
  | { readonly kind: 'free'; readonly work: string; readonly resource: string }
  /** Work uses memory while it waits for a thread. */
  | { readonly kind: 'waiting memory' }
  /** The nodes transfer data without a limit on their bandwidth. */
  | { readonly kind: 'traffic' }
  /** Nodes are started or restarted. */
  | { readonly kind: 'starts' }
  /** The model records this counter or condition, or an observer reports it. */
  | { readonly kind: 'event'; readonly name: string }
  /** The value describes the load, so it acts in every run. */
  | { readonly kind: 'load' };

/** Whether the file, or a setting, has a value at this path. */
export type IsStated = (...path: readonly string[]) => boolean;

/** The path of the value, as for `--set`. */
export const settingOf = ({ section, group, path }: Unstated): string => [section, group, ...path].join('.');
