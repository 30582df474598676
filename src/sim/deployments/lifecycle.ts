/** The `lifecycle` key of a node group. It defines how nodes start and stop when the group changes size. */
import type { Duration } from '../../kernel/time.js';
import { distribution } from '../../language/distributions/field.js';
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { byDefault, field } from '../../language/field.js';
import type { Outside } from '../../language/outside.js';
import { durationNotation, notation } from '../../language/quantity-format.js';

export interface Lifecycle {
  readonly machines: string | undefined;
  readonly provision: Distribution;
  readonly start: Distribution;
  readonly ready: Distribution;
  readonly warmUp: Duration;
  readonly slowdown: number;
  /** In cores. */
  readonly startCpu: number;
  readonly warmUpCpu: number;
  readonly discovery: Duration;
  readonly preStop: Duration;
  readonly gracePeriod: Duration;
}

const DEFAULTS = {
  provision: '0s',
  start: '0s',
  ready: '0s',
  warmUp: '0s',
  slowdown: 1,
  startCpu: '0%',
  warmUpCpu: '0%',
  discovery: '1s',
  preStop: '5s',
  gracePeriod: '30s',
} as const;

const time = (about: string) => field({ is: 'duration', about });
const cpu = (when: string, effect: string) =>
  field({
    is: 'ratio',
    max: 1000,
    about: `The CPU that a node uses ${when}, in addition to its work on requests. 100% is one core. ${effect}`,
  });

export const lifecycleFields = (outside: Outside) => {
  const delay = (about: string) => distribution('duration', about, outside);
  return {
    machines: field({
      is: 'text',
      expected: 'the name of a group of machines',
      about:
        'The group of machines on which the nodes run. A new node is pending until a machine has room for its requests.',
    }).optional(),
    provision: byDefault(
      delay('The time until a new node begins to start, for example to pull its image.'),
      DEFAULTS.provision,
    ),
    start: byDefault(
      delay(
        'The time that a node takes for its startup, or to restart after it ran out of memory or crashed by a defect. For a function, this is the cold start.',
      ),
      DEFAULTS.start,
    ),
    ready: byDefault(
      delay('The time from the start or restart of a node until it passes its readiness check.'),
      DEFAULTS.ready,
    ),
    warmUp: byDefault(time('The time for which a node warms up after it has become ready.'), DEFAULTS.warmUp),
    slowdown: byDefault(
      field({
        is: 'number',
        min: 1,
        about:
          'The factor by which work takes longer when the warm-up begins. It falls to 1 by the end of the warm-up.',
      }),
      DEFAULTS.slowdown,
    ),
    startCpu: byDefault(
      cpu('while it starts', 'Only autoscalers see it, up to the CPU limit.'),
      DEFAULTS.startCpu,
    ),
    warmUpCpu: byDefault(
      cpu(
        'during the warm-up',
        'Autoscalers see it. It competes with the requests under a CPU limit, with time slicing, with garbage collection and on a machine with limited CPU.',
      ),
      DEFAULTS.warmUpCpu,
    ),
    discovery: byDefault(
      time(
        'The time until callers, balancers and queues learn that a node has become ready, has crashed or is being removed.',
      ),
      DEFAULTS.discovery,
    ),
    preStop: byDefault(
      time(
        'The time for which a node that is being removed still accepts requests. It then refuses them, and exits when it is idle.',
      ),
      DEFAULTS.preStop,
    ),
    gracePeriod: byDefault(
      time('The time after which a node that is being removed is killed.'),
      DEFAULTS.gracePeriod,
    ),
  };
};

/** Returns the keys that differ from their defaults, as a scenario file writes them. */
export function printLifecycle(given: Lifecycle): Readonly<Record<string, string | number | undefined>> {
  const printed = {
    ...Object.fromEntries(
      (['provision', 'start', 'ready'] as const).map((key) => [key, printDistribution(given[key])]),
    ),
    ...Object.fromEntries(
      (['warmUp', 'discovery', 'preStop', 'gracePeriod'] as const).map((key) => [
        key,
        durationNotation(given[key]),
      ]),
    ),
    ...Object.fromEntries(
      (['startCpu', 'warmUpCpu'] as const).map((key) => [
        key,
        given[key] === 0 ? '0%' : notation('ratio', given[key]),
      ]),
    ),
    slowdown: given.slowdown,
    machines: given.machines,
  };
  return Object.fromEntries(
    Object.entries(printed).filter(([key, value]) => value !== Reflect.get(DEFAULTS, key)),
  );
}
