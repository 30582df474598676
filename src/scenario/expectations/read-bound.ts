/**
 * Parses bounds: `p99(app.write) < 50ms outside faults`, `mean(server.wait) < 10ms`, `max(db.write-outage) < 5s`.
 *
 *     METRIC(CLIENT), METRIC(CLIENT.OPERATION), METRIC(CLIENT.KEY-CLASS)        of a client group
 *     METRIC(GROUP), METRIC(GROUP.wait), METRIC(GROUP.RESOURCE.wait.CLASS)      of the resources of a node group
 *     METRIC(GROUP.MEASURE)                                                     of a model's own measures
 *     METRIC(GROUP.MEASURE.CLASS)                                               of the same, for one class of keys
 *
 * {@link resolveBound} decides which form applies, because that depends on the scenario's groups.
 */

import type { Share } from '../../analysis/metrics/metrics.js';
import { andThen, numberOf, quantityOf } from '../../language/arguments.js';
import {
  type Cursor,
  describe,
  type Expression,
  fail,
  ok,
  readExpression,
  show,
} from '../../language/expression.js';
import { type KeyClass, unknownKeyClass } from '../../language/keys/classes.js';
import type { Read } from '../../language/problem.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { LOST_WRITES } from '../../model/data-loss.js';
import { END_TO_END } from '../../model/end-to-end.js';
import type { Resource } from '../../model/model.js';
import type { MeasureSpec } from '../../model/params.js';
import { type Group, type Groups, namesOf } from '../../sim/declared-groups.js';
import { CPU_LIMIT, THROTTLED } from '../../sim/pods/resources.js';
import { CONNECTION_MEASURES, OPEN_CONNECTIONS, SESSION_MEASURES } from '../../sim/sessions/spec.js';
import { measuresOfPart, WHOLE_GROUP } from '../../sim/world/part-measures.js';
import { type Bandwidth, NETWORK } from '../../sim/world/wire/sizes.js';
import type { Bound, StationPart } from './bound.js';
import { resolveGroupMetric } from './group-metrics.js';
import type { Misuse, Subject } from './keyword.js';
import type { Measured } from './measured.js';
import { isOfMeasure, METRICS, type Metric, metricKeyword } from './metrics.js';

const COMPARISONS: readonly string[] = ['<', '<=', '>', '>='];

export function readBound(metric: Metric, { of, part, rest, text }: Subject): Read<Bound | Measured> {
  const sign = rest.next();
  const { unit, example } = metricKeyword(metric);
  if (!COMPARISONS.includes(sign.text) || sign.kind !== 'sign')
    return fail(sign, 'a comparison: <, <=, > or >=', describe(sign), `such as ${example}`);
  const comparison = sign.text as Bound['comparison'];
  return andThen(readExpression(rest, 0), (limit): Read<Bound | Measured> => {
    const number = unit === undefined ? numberOf(limit, 'a queue length', -1) : quantityOf(limit, unit);
    const measured = number.ok ? undefined : measuredOf(limit, metric, part);
    if (measured !== undefined) return ok({ ...measured, text, group: of, comparison });
    return andThen(number, (bound) =>
      andThen(readDuring(rest), (during) =>
        ok({
          kind: 'bound',
          text,
          metric,
          of,
          operation: part,
          station: undefined,
          comparison,
          bound,
          during,
        }),
      ),
    );
  });
}

/** Parses a bound on a model's measure, whose value need not be a duration: `mean(db.stale) < 1%`, `max(db.lost-writes) < 3`. */
function measuredOf(
  limit: Expression,
  metric: Metric,
  measure: string | undefined,
): Pick<Measured, 'kind' | 'metric' | 'measure' | 'unit' | 'bound'> | undefined {
  if (measure === undefined || !isOfMeasure(metric)) return undefined;
  const share = quantityOf(limit, 'ratio');
  const count = numberOf(limit, 'a number', -1);
  if (show(limit).endsWith('%') && share.ok)
    return { kind: 'measured', metric, measure, unit: 'ratio', bound: share.value };
  return count.ok ? { kind: 'measured', metric, measure, unit: 'count', bound: count.value } : undefined;
}

const DURING: readonly Share[] = ['outside faults', 'during faults'];

export function readDuring(rest: Cursor): Read<Share> {
  const first = rest.peek();
  if (first.kind === 'end') return ok('always');
  rest.next();
  const second = rest.next();
  const words = `${first.text} ${second.text}`;
  const during = DURING.find((each) => each === words);
  if (during !== undefined && first.kind === 'word' && second.kind === 'word') return ok(during);
  const expected = '"outside faults", "during faults", "in every" or the end of the expectation';
  return fail(first, expected, describe(first), didYouMean(words, DURING));
}

/** The groups that a bound may refer to. */
export interface Known {
  readonly groups: Groups;
  readonly keyClasses?: readonly KeyClass[] | undefined;
  /** The measured resources of each node group that was parsed without errors, by name. */
  readonly resources: ReadonlyMap<string, Readonly<Record<string, Resource>>>;
  readonly bandwidths: ReadonlyMap<string, Bandwidth | undefined>;
  /** The operations that the file declares. `undefined` if it has a custom model, whose jobs may have any class. */
  readonly declared: readonly string[] | undefined;
}

/** Resolves the names in a bound, or returns what is wrong with them. */
export function resolveBound(read: Bound | Measured, known: Known): Bound | Measured | Misuse {
  const { groups } = known;
  const named = read.kind === 'measured' && resolveGroupMetric(read, groups);
  if (named) return named;
  const name = read.kind === 'bound' ? read.of : read.group;
  const group = groups.get(name);
  if (group === undefined) {
    const names = namesOf(groups);
    return { keyword: name, expected: `a group: ${oneOf(names)}`, hint: didYouMean(name, names) };
  }
  if (group.kind === 'nodes')
    return (
      ofWholeGroup(read, group) ??
      ofPart(read, group) ??
      ofConnections(read, group) ??
      ofCpuLimit(read, group) ??
      ofBandwidth(read, group, known) ??
      ofKeyClass(read, group, known) ??
      ofModel(read, group) ??
      ofStation(read as Bound, group, known)
    );
  const ofRegion = ofPart(read, group) ?? ofSessions(read, group);
  if (ofRegion !== undefined) return ofRegion;
  if (read.kind === 'measured')
    return {
      keyword: read.measure,
      expected: 'a duration as the bound on the latency of an operation',
      hint: 'a percentage or a count is valid only for a measure that a model defines',
    };
  return ofClients(read, group, known);
}

function ofClients(bound: Bound, group: Group, { resources, keyClasses }: Known): Bound | Misuse {
  const { operation, metric, of } = bound;
  if (metricKeyword(metric).of === 'stations') {
    const names = [...resources.keys()];
    return {
      keyword: of,
      expected: `a node group with a resource: ${names.length === 0 ? 'the scenario has none' : oneOf(names)}`,
      hint: `for a client group, use ${oneOf(namesWhere('clients'))}`,
    };
  }
  const { name, operations, keyClasses: own = [] } = group;
  if (operation !== undefined && keyClasses?.some(({ name }) => name === operation))
    return own.includes(operation) ? { ...bound, keyClass: operation } : withoutKeys(operation, group);
  if (operation === undefined || operations === undefined || operations.includes(operation)) return bound;
  const known = [...operations, ...(group.regions ?? []), ...own];
  const expected = `an operation${group.regions ? ' or a region' : ''}${own.length > 0 ? ' or a key class' : ''} of ${name}: ${oneOf(known)}`;
  return { keyword: operation, expected, hint: didYouMean(operation, known) };
}

const withoutKeys = (keyClass: string, { name, keyClasses = [] }: Group): Misuse => ({
  keyword: keyClass,
  expected: `a class that a key of ${name} belongs to: ${keyClasses.length === 0 ? 'there is none' : oneOf(keyClasses)}`,
  hint:
    keyClasses.length === 0
      ? 'transactions and scripts have no single key'
      : `check keys and keyClass of ${name}; a small share needs many keys, as in keys: uniform(1000)`,
});

const namesWhere = (of: 'clients' | 'stations'): readonly string[] =>
  METRICS.filter((each) => each.of === of).map(({ name, shown = name }) => shown);

const UNITS = { duration: 'a duration', share: 'a share', count: 'a number' } as const;

/**
 * Resolves a bound on one version or on the clients in one region, as in `error-rate(api.v2) < 1%` and `p99(users.eu) < 1s`.
 * Returns `undefined` if it refers to something else.
 */
function ofPart(read: Bound | Measured, { name, versions, regions }: Group): Measured | Misuse | undefined {
  const part = read.kind === 'bound' ? read.operation : read.measure;
  if (part === undefined || (versions ?? regions)?.includes(part) !== true) return undefined;
  const { text, metric, comparison, bound } = read;
  const isShare = metric.kind === 'errors' || metric.kind === 'availability';
  if (read.kind === 'measured' || read.during !== 'always' || !(isShare || isOfMeasure(metric)))
    return {
      keyword: part,
      expected: `a bound on the latency, the errors or the availability of a ${versions ? 'version' : 'region'} over the whole run`,
      hint: `such as p99(${name}.${part}) < 200ms or error-rate(${name}.${part}) < 1%`,
    };
  const common = { kind: 'measured', text, group: name, comparison, bound } as const;
  const keys = measuresOfPart(part);
  return isOfMeasure(metric)
    ? { ...common, metric, measure: keys.latency, unit: 'duration', never: 'the request did not succeed' }
    : {
        ...common,
        metric: { kind: 'mean' },
        measure: metric.kind === 'errors' ? keys.errors : keys.availability,
        unit: 'ratio',
      };
}

/** Resolves a bound on the outcomes of all work of a node group, as in `error-rate(cron) < 1%`. */
function ofWholeGroup(read: Bound | Measured, { name, model }: Group): Measured | undefined {
  if (read.kind !== 'bound' || read.operation !== undefined || read.during !== 'always' || model?.program)
    return undefined;
  const { text, metric, comparison, bound } = read;
  if (metric.kind !== 'errors' && metric.kind !== 'availability') return undefined;
  const measure = measuresOfPart(WHOLE_GROUP)[metric.kind];
  return {
    kind: 'measured',
    text,
    group: name,
    comparison,
    bound,
    metric: { kind: 'mean' },
    measure,
    unit: 'ratio',
  };
}

const partOf = (read: Bound | Measured) => (read.kind === 'measured' ? read.measure : read.operation);

/** Resolves a bound on the connections at each node, as in `max(gateways.open-connections) < 50000`. */
const ofConnections = (read: Bound | Measured, group: Group) =>
  partOf(read) === OPEN_CONNECTIONS ? ofModel(read, { ...group, measures: CONNECTION_MEASURES }) : undefined;

/** Resolves a bound on the sessions of a client group, as in `mean(users.connected) > 99%`. */
function ofSessions(read: Bound | Measured, group: Group): Measured | Misuse | undefined {
  const isMeasure = read.kind === 'measured' || Object.hasOwn(SESSION_MEASURES, partOf(read) ?? '');
  return group.hasSessions && isMeasure ? ofModel(read, { ...group, measures: SESSION_MEASURES }) : undefined;
}

/** The measures of a group's model and steps, by name. */
const measuresOf = ({ model, measures }: Group): Readonly<Partial<Record<string, MeasureSpec>>> => ({
  ...model?.measures,
  ...measures,
});

/**
 * Resolves a bound on a model's measure, or returns `undefined` if the bound refers to something else. The bound's
 * number is parsed here, because its unit is not known earlier.
 */
function ofModel(read: Bound | Measured, group: Group): Measured | Misuse | undefined {
  const all = measuresOf(group);
  const known = Object.keys(all);
  const wanted = read.kind === 'measured' ? read.measure : read.operation;
  const measure = wanted !== undefined && known.includes(wanted) ? all[wanted] : undefined;
  if (measure === undefined || wanted === undefined) {
    if (wanted === END_TO_END)
      return {
        keyword: wanted,
        expected: 'a queue, a consumer of a log or a database with an outbox before this measure',
        hint: `if a queue delivers to ${group.name}, bound ${END_TO_END} of that queue; it lasts until ${group.name} has finished`,
      };
    if (read.kind !== 'measured') return undefined;
    const what = known.length === 0 ? `${group.model?.name} has none` : oneOf(known);
    const hint = didYouMean(read.measure, known);
    return { keyword: read.measure, expected: `a measure of ${group.name}: ${what}`, hint };
  }
  const { text, comparison, bound, metric } = read;
  const unit = measure.kind === 'share' ? 'ratio' : measure.kind;
  const { isAmount, countsFailures, never, onlyAfter, chart } = measure;
  const example = `mean(${group.name}.${wanted})`;
  if (!isOfMeasure(metric))
    return { keyword: wanted, expected: 'the mean, the max or a percentile of a measure', hint: example };
  if (measure.kind === 'share' && metric.kind !== 'mean')
    return { keyword: wanted, expected: 'mean(…) of a share', hint: example };
  if (read.kind === 'bound' && read.during !== 'always')
    return {
      keyword: read.during,
      expected: 'the end of the expectation',
      hint: 'measures cover the whole run',
    };
  if ((read.kind === 'measured' ? read.unit : 'duration') !== unit && bound !== 0)
    return {
      keyword: text.split(comparison).at(-1)!.trim(),
      expected: `${UNITS[measure.kind]} to match the unit of ${wanted}`,
      hint: wanted === LOST_WRITES ? `to bound the loss as a time, write rpo(${group.name}) < 5s` : undefined,
    };
  return {
    kind: 'measured',
    text,
    metric,
    group: group.name,
    measure: wanted,
    unit,
    comparison,
    bound,
    ...(isAmount && { isAmount }),
    ...(countsFailures && { countsFailures }),
    ...(never && { never }),
    ...(onlyAfter && { onlyAfter }),
    ...(chart && { chart }),
  };
}

/** Resolves a bound on a model's measure for one class of keys, as in `p99(orders.done.gold) < 1s`. */
function ofKeyClass(
  read: Bound | Measured,
  group: Group,
  { keyClasses }: Known,
): Measured | Misuse | undefined {
  const all = measuresOf(group);
  const [measure = '', ...rest] =
    (read.kind === 'measured' ? read.measure : read.operation)?.split('.') ?? [];
  const byKey = Object.keys(all).filter((name) => all[name]!.byKey);
  if (byKey.length > 0 && !(measure in all) && keyClasses?.some(({ name }) => name === measure))
    return {
      keyword: measure,
      expected: `a measure of ${group.name} before the class: ${oneOf(byKey)}`,
      hint: `did you mean ${group.name}.${byKey[0]}.${measure}?`,
    };
  if (rest.length === 0 || !byKey.includes(measure)) return undefined;
  const keyClass = rest.join('.');
  const unknown = unknownKeyClass(keyClasses, keyClass);
  if (unknown !== undefined) return { keyword: keyClass, ...unknown };
  const whole = ofModel(
    read.kind === 'measured' ? { ...read, measure } : { ...read, operation: measure },
    group,
  )!;
  return 'expected' in whole ? whole : { ...whole, measure: `${measure}.${keyClass}`, keyClass };
}

const STATISTICS = ['wait', 'sojourn'] as const;

/** Resolves the parts of `server.threads.wait.gold`: resource, statistic and job class. */
function ofStation(bound: Bound, group: Group, known: Known): Bound | Misuse {
  const { of, operation: part, metric, during } = bound;
  const specs = known.resources.get(of);
  if (specs === undefined) {
    const names = [...known.resources.keys()];
    const [measured] = Object.keys(measuresOf(group));
    return {
      keyword: of,
      expected: `a node group with a resource: ${names.length === 0 ? 'the scenario has none' : oneOf(names)}`,
      hint:
        measured === undefined
          ? `for a client group, use ${oneOf(namesWhere('clients'))}`
          : `name a measure of ${of}, as in mean(${of}.${measured})`,
    };
  }
  if (metricKeyword(metric).of === 'clients')
    return {
      keyword: of,
      expected: `a client group: ${oneOf(namesOf(known.groups, 'clients'))}`,
      hint: `for a node group, use ${oneOf(namesWhere('stations'))}`,
    };
  if (during !== 'always')
    return {
      keyword: during,
      expected: 'the end of the expectation',
      hint: 'resources are measured over the whole run',
    };
  const resources = Object.keys(specs);
  const words = part === undefined ? [] : part.split('.');
  const resource = resources.find((name) => name === words[0]);
  if (resource !== undefined) words.shift();
  const statistic = STATISTICS.find((name) => name === words[0]);
  if (statistic !== undefined) words.shift();
  const [jobClass, more] = words;
  if (more !== undefined || (jobClass !== undefined && !isOfMeasure(metric)))
    return {
      keyword: jobClass!,
      expected:
        jobClass === part
          ? `a resource of ${of}: ${oneOf(resources)}`
          : `a closing parenthesis, or a statistic as in mean(${of}.wait)`,
      hint: didYouMean(jobClass!, [...STATISTICS, ...resources]),
    };
  if (jobClass !== undefined && known.keyClasses?.some(({ name }) => name === jobClass))
    return {
      keyword: jobClass,
      expected: `a closing parenthesis, because the resources of ${of} are not measured by key class`,
      hint: `select the class in a bound on a client group, as in p99(${namesOf(known.groups, 'clients')[0] ?? 'users'}.${jobClass})`,
    };
  // Otherwise `db.lag`, which is short for the measure `db.replication-lag`, would be read as a class of jobs.
  const meant = Object.keys(measuresOf(group)).find((name) => name.endsWith(`-${part}`));
  const isUnknown = part !== undefined && jobClass === part && !isOperation(part, known);
  if (isUnknown && (meant !== undefined || rejects(group, part, known)))
    return {
      keyword: part,
      expected: `a measure, a resource or an operation of ${of}`,
      hint: meant
        ? `did you mean ${of}.${meant}?`
        : `run foretell models ${group.model!.name} for its measures`,
    };
  const named =
    resource === undefined ? impliedResource(metric, statistic, specs, metersOf(group, known)) : { resource };
  return { ...bound, operation: jobClass, station: { ...named, statistic: statistic ?? 'sojourn' } };
}

/** Only a group with a CPU limit has this measure. */
const hasCpuLimit = (group: Group): boolean => THROTTLED in measuresOf(group);

/** The limited resources of a group that have a utilisation, but no servers. */
const metersOf = (group: Group, { bandwidths }: Known): readonly string[] => [
  ...(hasCpuLimit(group) ? [CPU_LIMIT] : []),
  ...(['in', 'out'] as const).flatMap((each) =>
    Number.isFinite(bandwidths.get(group.name)?.[each]) ? NETWORK[each] : [],
  ),
];

const isOfNetwork = (resource: string | undefined) => resource === NETWORK.in || resource === NETWORK.out;

/**
 * What a bound means if it names no resource. Work is timed and counted at the first resource. An unlimited resource has
 * no utilisation and no queue, so bounds on these pass over it.
 */
function impliedResource(
  { kind }: Metric,
  statistic: StationPart['statistic'] | undefined,
  specs: Readonly<Record<string, Resource>>,
  meters: readonly string[],
): Pick<StationPart, 'resource' | 'among' | 'isOfBusiest'> {
  const names = Object.keys(specs);
  const limited = names.filter((name) => specs[name]!.servers < Infinity);
  if (kind === 'utilisation') {
    const among = [...limited, ...meters];
    const others = among.some((name) => name !== names[0]) && { resource: among[0]!, among };
    return { resource: names[0]!, ...others, isOfBusiest: true };
  }
  const isOfQueue = kind === 'queue' || kind === 'delayed' || statistic === 'wait';
  return {
    resource:
      names.find((name) => isOfQueue && (limited.includes(name) || specs[name]!.isQueue)) ?? names[0]!,
  };
}

/** Resolves `utilisation(api.cpu-limit) < 70%`. */
function ofCpuLimit(read: Bound | Measured, group: Group): Bound | Misuse | undefined {
  if (read.kind !== 'bound' || read.operation !== 'cpu-limit' || read.during !== 'always') return undefined;
  if (read.metric.kind === 'utilisation' && hasCpuLimit(group))
    return { ...read, operation: undefined, station: { resource: CPU_LIMIT, statistic: 'sojourn' } };
  return {
    keyword: read.operation,
    expected: 'the utilisation of a group that has a CPU limit',
    hint: `such as utilisation(${group.name}.cpu-limit) < 70%, with resources: { limits: { cpu: 500m } }`,
  };
}

/** Resolves `utilisation(api.network-out) < 70%`. */
function ofBandwidth(read: Bound | Measured, group: Group, known: Known): Bound | Misuse | undefined {
  if (read.kind !== 'bound' || !isOfNetwork(read.operation)) return undefined;
  const { operation: resource, metric, during } = read;
  // A group with errors may have a bandwidth.
  const isLimited = !known.bandwidths.has(group.name) || metersOf(group, known).includes(resource);
  if (metric.kind === 'utilisation' && during === 'always' && isLimited)
    return { ...read, operation: undefined, station: { resource, statistic: 'sojourn' } };
  return {
    keyword: resource,
    expected: 'the utilisation of a group that has a bandwidth',
    hint: `such as utilisation(${group.name}.${resource}) < 70%, with bandwidth: 1Gbps`,
  };
}

/** Whether the group is a store that never receives this operation. Other models may also work on messages and records. */
const rejects = ({ model }: Group, name: string, { declared }: Known): boolean => {
  const accepted = Object.keys(model?.operations ?? {});
  return accepted.includes('write') && declared !== undefined && ![...accepted, ...declared].includes(name);
};

const isOperation = (name: string, { groups }: Known): boolean =>
  [...groups.values()].some(({ operations }) => operations?.includes(name));
