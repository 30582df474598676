/** The queue disciplines, which models declare and queueing theory analyses. */

/**
 * The order in which a resource serves jobs. `priority` serves the smallest `priority` value first, and equal values in
 * arrival order. `preemptive` also lets a more urgent job interrupt the least urgent job in service, which resumes
 * later. `processor-sharing` serves all jobs concurrently and divides the servers evenly, with at most one server per
 * job. `srpt` serves the job with the shortest remaining processing time, with preemption. `fair` serves the keys of
 * the jobs in turn, and a full queue sheds the newest job of the key with the most waiting jobs.
 */
export type Discipline =
  'fifo' | 'lifo' | 'random' | 'fair' | 'priority' | 'preemptive' | 'processor-sharing' | 'srpt';
