/** Finds the groups that may hold copies of deleted records, and continues a run until its deletes are decided. */
import { cached } from '../../../kernel/cached.js';
import { type Duration, END_OF_TIME } from '../../../kernel/time.js';
import { forwards, readsStoredValues } from '../../../model/extensions.js';
import type { AnyModel } from '../../../model/model.js';
import { upstreamOf } from '../../../scenario/called-groups.js';
import { visible } from '../../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { DeleteWatch } from '../../../sim/workload/deletes.js';
import type { Recorder } from '../../../sim/workload/recorder.js';
import type { World } from '../../../sim/world/world.js';
import { type RunDriver, WAIT_MAX } from './run-to-end.js';

export interface WatchedDeletes {
  readonly watch: DeleteWatch;
  /** The client groups that use the same data as the group that deletes, including that group. */
  readonly sharing: readonly string[];
  /** The longest bound on the erasure. */
  readonly deadline: Duration;
}

export function watchDeletes(world: World, scenario: Scenario): readonly WatchedDeletes[] {
  const { nodes, clients, expect, observe } = scenario;
  return boundsByClient(expect, observe).map(([client, bounds]) => {
    const stores = nodes
      .filter((group) => mayHoldCopies(group, world.groups.get(group.name)!.model!))
      .map((group) => {
        const { name } = group;
        const model = world.groups.get(name)!.model!;
        const isCache = kindOf(group, model) === 'cache' || readsStoredValues.of(model) !== undefined;
        const upstream = upstreamOf(scenario, name);
        return {
          name,
          isCache,
          users: clients.flatMap((each) => (upstream.has(each.target) ? each.name : [])),
        };
      });
    const sharing = stores.flatMap(({ users }) => (users.includes(client) ? users : []));
    // A group that no client reaches may still fetch data by itself.
    const copies = stores
      .filter(({ name, users }) =>
        users.length > 0
          ? users.some((each) => sharing.includes(each))
          : world.groups.get(name)!.model!.kind !== undefined,
      )
      .map(({ name, isCache }) => ({ group: world.groups.get(name)!, isCache }));
    const deadline = Math.max(...bounds.map(({ bound }) => bound));
    return { watch: new DeleteWatch(world, client, copies), sharing, deadline };
  });
}

/** Returns a recorder that also reports the operations of a client group to the watches that need them. */
export const withDeletes = (recorder: Recorder, client: string, all: readonly WatchedDeletes[]): Recorder =>
  all.reduce(
    (inner, { watch, sharing }) => (sharing.includes(client) ? watch.recording(client, inner) : inner),
    recorder,
  );

/**
 * Continues the run to the deadline of its last delete, but at most for its duration, to see whether a value returns.
 * It then goes on while a node holds a value that can still be erased in time. The first missed deadline ends the wait.
 */
export function awaitErasure(
  { watch, deadline }: WatchedDeletes,
  { duration }: Scenario,
  driver: RunDriver,
): void {
  const lastAt = watch.lastAt(duration);
  const last = Math.min(lastAt + deadline + 1, WAIT_MAX * duration, END_OF_TIME);
  const least = Math.min(lastAt + duration, last);
  for (let until = lastAt; until < last;) {
    const { deletes } = watch.record(duration);
    if (deletes.some((each) => (each.last?.to ?? each.at) - each.at > deadline)) return;
    const oldest = deletes.find((each) => each.last?.isOpen);
    if (oldest === undefined && until >= least) return;
    const next = Math.min(
      until < least ? least : until + duration,
      (oldest?.at ?? Infinity) + deadline + 1,
      last,
    );
    // The clock of a run that was stopped stands still.
    if (next <= until) return;
    until = next;
    driver.runTo(until);
  }
}

const boundsByClient = cached((expect: Scenario['expect'], observe: Scenario['observe']) => [
  ...Map.groupBy(
    [...expect, ...observe].flatMap((each) => (each.kind === 'erasure' ? each : [])),
    ({ client }) => client,
  ),
]);

const kindOf = ({ params }: NodeGroup, { kind }: AnyModel) =>
  typeof kind === 'function' ? kind(visible(params)) : kind;

/** A model that does not say what it is may store anything, unless it only passes requests on. */
function mayHoldCopies(group: NodeGroup, model: AnyModel): boolean {
  if (model.entries !== undefined) return model.entries !== 'none';
  const kind = kindOf(group, model);
  return kind === undefined ? forwards.of(model) === undefined : kind === 'store' || kind === 'cache';
}
