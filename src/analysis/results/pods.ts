/** The parts of a result that describe the memory of nodes, and the processes that ended by themselves. */
import { count, flag, list, number, numberOrNull, oneOf, record, type TypeOf, text } from './definition.js';

const kill = record('The end of a process.', {
  time_s: number('When it ended.'),
  node: text('The node.'),
  cause: oneOf(
    '"limit" means that it exceeded its memory limit, "heap" that its heap was full, and "defect" that its version crashes.',
    ['limit', 'heap', 'defect'],
  ),
  backOff_s: number('The time until it was restarted.'),
  requests: count('The requests, records and jobs that it held. They are counted only if they use memory.'),
  held_bytes: number('The memory of these.'),
  leaked_bytes: number('The memory that it had leaked.'),
  entries: record('Present if the entries of a cache or store used memory.', {
    count: count('Their number.'),
    bytes: number('Their memory.'),
  }).exactOptional(),
  connections: record('Present if it held connections.', {
    count: count('Their number, including sessions.'),
    bytes: number('Their memory.'),
  }).exactOptional(),
  runtime: record('Present if it collects garbage and exceeded its memory limit.', {
    heap_bytes: number('Its resident heap, including garbage.'),
    overhead_bytes: number('The memory of its runtime outside the heap.'),
  }).exactOptional(),
});

export const leakFields = {
  node: text('The node.'),
  version: text('The version that it runs, if its group has several.').exactOptional(),
  bytes_per_s: number('The rate of its leak.'),
  exhausted_s: numberOrNull(
    'The time since the start of the run at which the leak alone fills the limit, or null if there is no limit.',
  ),
};

export const crashLoopFields = {
  node: text('The node.'),
  cause: oneOf(
    '"defect" means that its version crashes, "leak" that a leak fills its memory, and "load" that its work or its runtime does.',
    ['defect', 'leak', 'load'],
  ),
  recurs: flag(
    'Whether the kills continue at the end of the run. If not, only a constant load implies further ones.',
  ),
  lifetime_s: number('The time for which its last process ran before it was killed.'),
  backOff_s: number('Its last back-off.'),
  needs_s: number('The duration that each run would need to include the longest back-off.'),
};

const values = (about: string) =>
  list(about, numberOrNull('The bytes in one window, or null if no node was running.'));

export const pauseFields = {
  pause_s: number('The estimated length of the longest pause in the cycle of the heap.'),
  every_s: number('The time between two such pauses of one node, at the mean load.'),
};

const heap = record('Present if the nodes collect garbage.', {
  limit_bytes: number('The heap limit of each node.'),
  peaks: values('The most live data that one node had in each window.'),
  longestPause: record('Present if the nodes did any work. The run need not contain this pause.', {
    ...pauseFields,
    nodes: count('The number of nodes that did any work.'),
  }).exactOptional(),
});

const room = record('Present if work needs memory under a limit, and some arrived after the warm-up.', {
  fits: count(
    'The number of requests, records and jobs that one node can hold, at its fullest. Waiting ones count in proportion to their memory.',
  ),
  held: count('The most that one node held.'),
  arrivals: list(
    'How often arriving work left room for no further piece of work, for one, for two, and so on.',
    count('The number of such arrivals.'),
  ),
  margin_s: numberOrNull(
    'The least time by which earlier work would have had to last longer to exceed the limit, or null if that was never near.',
  ),
});

const memory = record('Present if the scenario states how much memory the nodes use.', {
  limit_bytes: numberOrNull('The limit of each node, or null if there is none.'),
  peak_bytes: number('The most memory that one node used after the warm-up.'),
  step_s: number('Length of a window. The first window starts at time 0.'),
  peaks: values('The most memory that one node used in each window.'),
  leak: record(
    'The leak that ends first, among the nodes that are running at the end and have never been killed. If there is none, a leak that a crash has interrupted.',
    leakFields,
  ).exactOptional(),
  waiting: count(
    'The most requests, records and jobs that waited for a thread at one node. Absent if none did.',
  ).exactOptional(),
  room: room.exactOptional(),
  heap: heap.exactOptional(),
});

const podUse = record('One node group in one run.', {
  group: text('The node group.'),
  seed: text('The seed of the run.'),
  restarts: count('The number of processes that ended by themselves, including the warm-up.'),
  kills: list('The first processes that were killed or crashed, including those in the warm-up.', kill),
  killCount: count('The number of all such processes.'),
  crashLoop: record(
    'Present if the nodes are killed so soon after their start that their back-off grows, and none has reached the longest yet.',
    crashLoopFields,
  ).exactOptional(),
  memory: memory.exactOptional(),
});

export type PodUse = TypeOf<typeof podUse>;
export type Kill = TypeOf<typeof kill>;

/** The fields of a result. */
export const podFields = {
  pods: list(
    'The memory and the restarts of each group that has any, in the run that the report shows, or else in the first run with a restart.',
    podUse,
  ).exactOptional(),
};
