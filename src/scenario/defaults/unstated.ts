/** The values that a scenario file leaves out, and that can decide an answer. Plain data. */
import type { FactQuestion } from '../../analysis/results/facts.js';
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

/** A fact with its values, as a number, in bytes per second, in ns or in bytes. See `model/facts.ts`. */
export interface FactWatch extends Record<'seenIn' | 'noun', string | undefined> {
  readonly kind: 'fact';
  readonly unit: FactQuestion['unit'];
  /** The value that is simulated. For a distribution it is the mean. */
  readonly ordinary: number;
  readonly unfavourable: number;
  readonly favourable: number;
  /** For the size of each job at the resource `seenIn`: the bytes into which all jobs of a node must fit, with the memory that a run records. */
  readonly room?: number;
  /** A key with its value, which the file must state beside the fact, and with which the fact is tested. */
  readonly beside?: string;
  /** For the size of a client group's data. */
  readonly transfer?: {
    /** The node groups that pay for sending it. */
    readonly senders: readonly string[];
    /** The lowest bound on their monthly cost. */
    readonly budget: number;
    /** The entries of the table of sizes that a single size fills. */
    readonly entries: readonly string[];
  };
  /** The counter that shows that the capacity was exceeded, if no resource does. */
  readonly event?: string;
  /** Set if the value is that of a named product, so a failure does not rest on a guess. */
  readonly isOfProduct?: true;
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
  | FactWatch
  /** Work uses memory while it waits for a thread. */
  | { readonly kind: 'waiting memory' }
  /** The model records this counter or condition, or an observer reports it. */
  | { readonly kind: 'event'; readonly name: string }
  /** These node groups assume a popularity for the keys, and record this counter when it acts. */
  | { readonly kind: 'popularity'; readonly name: string; readonly groups: readonly string[] }
  /** The value acts in every run, as one that describes the load does. */
  | { readonly kind: 'load' };

/** Whether the file, or a setting, has a value at this path. */
export type IsStated = (...path: readonly string[]) => boolean;

/** The path of the value, as for `--set`. */
export const settingOf = ({ section, group, path }: Unstated): string => [section, group, ...path].join('.');

/** The node groups that assume a popularity for the keys of a client group, because it states none. */
export const assumesKeysAt = (
  unstated: readonly Unstated[] | undefined,
  clients: string,
): readonly string[] =>
  (unstated ?? []).flatMap(({ group, watch }) =>
    group === clients && watch?.kind === 'popularity' ? watch.groups : [],
  );
