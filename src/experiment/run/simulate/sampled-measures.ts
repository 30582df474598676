/** Records the backlog and the request rate of the groups for which an expectation bounds them. */
import { MEAN_VALUES_MIN } from '../../../analysis/stats/sliding-windows.js';
import { pushTo } from '../../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { count, overTime } from '../../../model/params.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { backlogReader } from '../../../sim/deployments/backlog.js';
import type { Group, Node } from '../../../sim/world/node.js';
import { BACKLOG, REQUEST_RATE } from '../../../sim/world/part-measures.js';
import type { World } from '../../../sim/world/world.js';
import type { Needs } from './needs.js';

interface Probe {
  /** The groups whose arrivals it receives. */
  readonly groups: readonly Group[];
  arrived(count: number): void;
  /** Records one value for the interval that ends now. */
  sample(from: Instant): void;
}

/** The number of intervals in a run, unless the windows of a bound need more. */
const INTERVALS = 1000;

/** Returns the function that records the last interval, or `undefined` if there is nothing to record. */
export function sampleMeasures(world: World, scenario: Scenario, needs: Needs): (() => void) | undefined {
  const probes = [...needs.measures].flatMap(([name, keys]) => [
    ...(keys.includes(BACKLOG) ? [backlogProbe(world, world.groups.get(name)!)] : []),
    ...(keys.includes(REQUEST_RATE) ? [rateProbe(world, world.groups.get(name)!, scenario)] : []),
  ]);
  if (probes.length === 0) return undefined;
  const { kernel, work } = world;
  const byGroup = new Map<Group, Probe[]>();
  for (const probe of probes) for (const group of probe.groups) pushTo(byGroup, group, probe);
  const onArrival = ({ group }: Node, arrivals: number) => {
    for (const probe of byGroup.get(group) ?? []) probe.arrived(arrivals);
  };
  work.onArrival = onArrival;
  const interval = intervalOf(scenario);
  let from = 0;
  const sample = () => {
    if (kernel.now > from) for (const probe of probes) probe.sample(from);
    from = kernel.now;
  };
  const event = kernel.handler(() => {
    sample();
    if (from + interval < scenario.duration) kernel.post(from + interval, event, 0, 0, undefined);
  });
  kernel.describe(event, { describe: () => 'metrics are sampled' });
  kernel.post(scenario.warmUp % interval, event, 0, 0, undefined);
  return sample;
}

/** Divides the measured period evenly, so that the mean of the rates is the mean rate. */
function intervalOf({ expect, observe, warmUp, duration }: Scenario): Duration {
  const windows = [...expect, ...observe].flatMap((each) => (each.kind === 'in every' ? each.window : []));
  const longest = Math.min(duration / INTERVALS, ...windows.map((each) => each / (2 * MEAN_VALUES_MIN)));
  return Math.ceil((duration - warmUp) / Math.ceil((duration - warmUp) / longest));
}

/** A backlog peaks when work has arrived, so it is also read then. Arrivals at one instant share one reading. */
function backlogProbe(world: World, group: Group): Probe {
  const { kernel, measures } = world;
  measures.declare(group.name, { [BACKLOG]: overTime(count('backlog')) });
  const note = measures.inBulk(group.name, BACKLOG);
  const reader = backlogReader(world, group);
  let peak = -Infinity;
  let isPosted = false;
  const read = () => {
    peak = Math.max(peak, reader.read() ?? peak);
    isPosted = false;
  };
  const event = kernel.handler(read);
  kernel.describe(event, { describe: () => 'a backlog is measured' });
  return {
    groups: [group, ...reader.linked],
    arrived() {
      if (!isPosted) kernel.post(kernel.now + 1, event, 0, 0, undefined);
      isPosted = true;
    },
    sample(from) {
      read();
      if (peak >= 0) note(from, peak, 1);
      peak = -Infinity;
    },
  };
}

/** The rate of a client group covers only the time in which the group is active. That of a script is not measured. */
function rateProbe({ kernel, measures }: World, group: Group, { clients }: Scenario): Probe {
  measures.declare(group.name, { [REQUEST_RATE]: overTime(count('requests per second')) });
  const note = measures.inBulk(group.name, REQUEST_RATE);
  const { from: start = 0, until = Infinity, script } = clients.find(({ name }) => name === group.name) ?? {};
  let total = 0;
  return {
    groups: [group],
    arrived(arrivals) {
      total += arrivals;
    },
    sample(from) {
      if (script === undefined && start < kernel.now && from < until)
        note(from, (total * SECOND) / (kernel.now - from), 1);
      total = 0;
    },
  };
}
