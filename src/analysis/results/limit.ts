/** The result of `foretell limit`: the search, resource utilisation at the limit, and the tests for a collapse. */

import * as z from 'zod';
import {
  count,
  list,
  mark,
  number,
  numberOrNull,
  oneOf,
  record,
  type TypeOf,
  text,
  textOrNull,
} from './definition.js';
import { stability } from './stability.js';
import { sizingResult } from './sweep.js';

const resource = record('A resource that can saturate.', {
  group: text('The group that owns the resource.'),
  resource: text('Name of the resource, such as threads, cores, connections to db or rate limit.'),
  size: numberOrNull('The capacity per node or key, or null for a queue without servers.'),
  isMemory: mark('Present if the size is in bytes.'),
  isRate: mark('Present if the size is a rate per second.'),
  utilisation: number(
    'Utilisation at the limit, from 0 to 1. If it varies by node or over time, the value is that of the busiest node at peak load.',
  ),
  node: text('The busiest node or version, if the nodes of the group are loaded unevenly.').exactOptional(),
  fullAt: numberOrNull(
    'The load at which the resource saturates if utilisation is proportional to load. Null if the load is unknown, and for memory.',
  ),
});

const needs = record(
  'The node count needed for the highest load in the file. Present only if the system cannot sustain that load, and a bottleneck is confirmed.',
  {
    name: textOrNull('The name of the `sweep` alternative that has the highest load, if any.'),
    load: number('The highest load in the file.'),
    group: text('The node group of the confirmed bottleneck.'),
    count: numberOrNull('The smallest node count that meets the SLO, or null if no tested count does.'),
    most: count('The largest node count tested.'),
  },
);

export const limitResult = record('Output of foretell limit. All loads are in the unit given by load.unit.', {
  ...sizingResult.omit({ sensitivity: true }).shape,
  kind: z.literal('limit'),
  load: record('The load of all client groups together; null if it cannot be scaled.', {
    unit: oneOf('Operations per second, or the number of closed-loop clients.', ['1/s', 'count']),
    stated: number('The load that the scenario file specifies.'),
    held: numberOrNull('The highest sustainable load, or null if none was found.'),
  }).nullable(),
  sessions: number(
    'The sessions of all client groups, if the load was scaled while their number stayed the same.',
  ).exactOptional(),
  daily: record('The highest sustainable daily traffic. Present only if the scenario has daily traffic.', {
    mean: number('The mean rate over a day.'),
    peak: number('The rate at the daily peak.'),
  }).exactOptional(),
  burst_s: number(
    'The length of the load, if it is a burst. The design may not sustain it for longer.',
  ).exactOptional(),
  hasTimedFaults: mark(
    'Present if a fault begins during the runs. Utilisations are then those of the busiest time window.',
  ),
  resources: list('The resources at the limit, the busiest first.', resource),
  stability: stability.exactOptional(),
  needs: needs.exactOptional(),
});

export type LimitResult = TypeOf<typeof limitResult>;
export type Resource = TypeOf<typeof resource>;
export type Needs = TypeOf<typeof needs>;
