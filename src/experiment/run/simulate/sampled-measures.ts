/** Records the backlog and the request rate of the groups for which an expectation bounds them. */
import { windowStep } from '../../../analysis/metrics/windows.js';
import type { MeasureRecorder } from '../../../analysis/record/measure.js';
import { pushTo } from '../../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../../kernel/time.js';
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
  readonly series: MeasureRecorder;
  /** The value of the interval that ends now, if there is one. */
  valueSince(from: Instant): number | undefined;
  reset(): void;
}

/** An interval is about a thousandth of the time so far, but not shorter than this unless the windows of a bound need that. */
const INTERVAL_MIN: Duration = 10 * MILLISECOND;
const INTERVALS_PER_WINDOW = 20;

/** Returns the function that records the interval in progress, or `undefined` if there is nothing to record. */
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
  // A bounded window has at least twice the values that a mean needs.
  const longest = Math.min(
    ...[...scenario.expect, ...scenario.observe].flatMap((each) =>
      each.kind === 'in every' ? windowStep(0.6 * each.window) : [],
    ),
  );
  const unit = Math.min(INTERVAL_MIN, longest);
  let from = 0;
  const sample = () => {
    for (const { series, valueSince } of probes) {
      const value = valueSince(from);
      if (value !== undefined) series.addSince(from, value, unit);
    }
  };
  const event = kernel.handler(() => {
    sample();
    for (const probe of probes) probe.reset();
    from = kernel.now;
    const interval = Math.min(longest, Math.max(unit, windowStep(from / INTERVALS_PER_WINDOW)));
    kernel.post(from + interval - (from % interval), event, 0, 0, undefined);
  });
  kernel.describe(event, { describe: () => 'metrics are sampled' });
  kernel.post(unit, event, 0, 0, undefined);
  return sample;
}

/** A backlog peaks when work has arrived, so it is also read then. Arrivals at one instant share one reading. */
function backlogProbe(world: World, group: Group): Probe {
  const { kernel, measures } = world;
  measures.declare(group.name, { [BACKLOG]: overTime(count('backlog')) });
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
    series: measures.seriesOf(group.name, BACKLOG)!,
    valueSince() {
      const most = Math.max(peak, reader.read() ?? peak);
      return most >= 0 ? most : undefined;
    },
    reset() {
      peak = -Infinity;
    },
  };
}

/** The rate of a client group covers only the time in which the group is active. That of a script is not measured. */
function rateProbe({ kernel, measures }: World, group: Group, { clients }: Scenario): Probe {
  measures.declare(group.name, { [REQUEST_RATE]: overTime(count('requests per second')) });
  const { from: start = 0, until = Infinity, script } = clients.find(({ name }) => name === group.name) ?? {};
  let total = 0;
  return {
    groups: [group],
    arrived(arrivals) {
      total += arrivals;
    },
    series: measures.seriesOf(group.name, REQUEST_RATE)!,
    valueSince: (from) =>
      script === undefined && start < kernel.now && from < until
        ? (total * SECOND) / (kernel.now - from)
        : undefined,
    reset() {
      total = 0;
    },
  };
}
