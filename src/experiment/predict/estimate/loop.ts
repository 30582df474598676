/** Finds a loop of calls in which each request causes at least one more, so that the rates grow without limit. */
import type { System } from './system.js';
import type { Visit } from './visit.js';

/** Growth is compared over this many passes, because it may reach the visits of a loop in turn. */
const PASSES = 12;
const TOLERANCE = 1e-6;

/** Call this if the system does not settle. Returns the groups of the loop, with the first repeated at the end. */
export function endlessLoopIn(system: System): readonly string[] | undefined {
  const { visits } = system;
  const [first, second, third] = [0, 1, 2].map(() => {
    for (let pass = 0; pass < PASSES; pass++) system.pass();
    return visits.map(({ ratio }) => ratio);
  }) as [number[], number[], number[]];
  // In a loop that requests can leave, the increments shrink.
  const growing = visits.filter((_, i) => {
    const [earlier, later] = [second[i]! - first[i]!, third[i]! - second[i]!];
    return !Number.isFinite(later) || (later > TOLERANCE * third[i]! && later > earlier * (1 - TOLERANCE));
  });
  const untried = new Set(growing);
  const search = (path: readonly Visit[], at: Visit): readonly Visit[] | undefined => {
    if (path.includes(at)) return [...path.slice(path.indexOf(at)), at];
    if (!untried.delete(at)) return undefined;
    for (const { to, times } of at.tally.calls) {
      const loop = times > 0 ? search([...path, at], to) : undefined;
      if (loop !== undefined) return loop;
    }
    return undefined;
  };
  const loop = growing
    .flatMap((visit) => [search([], visit) ?? []])
    .find(({ length }) => length > 0)
    ?.map(({ group }) => group.name);
  if (loop === undefined) return undefined;
  // Begin with the group at which requests enter the loop.
  const entered = visits.find((visit) => !system.isRoot(visit) && loop.includes(visit.group.name))!;
  const entry = loop.indexOf(entered.group.name);
  return [...loop.slice(entry, -1), ...loop.slice(0, entry + 1)];
}
