/** The series of resources, and of the nodes of a group. */

import { sumOf } from '../../kernel/collect.js';
import { formatBytes, formatNumber, MEBIBYTE, trimZeros } from '../format.js';
import { GAUGE } from './gauge.js';
import { cellAt, cellsIn, type Period } from './grid.js';
import { lengthOf, quotient, rateIn, type Series, seriesFor, totalIn, type Value } from './query.js';
import { factorOf, nodeRatioOf, thinningOf } from './scale.js';
import type { GaugeCell, Member, Resource, TimeSeries } from './time-series.js';

type Field = keyof GaugeCell;

/** The sum of a field over members and cells or, for a maximum, its highest value. */
export const totalOf = ({ grid }: TimeSeries, members: readonly Member[], period: Period, field: Field) =>
  totalIn(GAUGE, grid, members, period)[field];

const highest = (values: readonly number[]): number => values.reduce((most, each) => Math.max(most, each), 0);

function extremesOf(values: readonly number[]): Value | undefined {
  if (values.length === 0) return undefined;
  const idlest = values.reduce((least, each) => Math.min(least, each));
  return { value: highest(values), population: values.length, ...(values.length > 1 && { idlest }) };
}

/** A request counts when it reaches a node, even if the node is down or a fault rejects it. */
export function nodeSeries(record: TimeSeries, { group, members }: Resource): Series[] {
  const requests = seriesFor({ source: 'group', of: group, group, name: 'requests' });
  const nodes = seriesFor({ source: 'group', of: group, group, name: 'nodes' });
  const clients = record.flows.filter(({ kind }) => kind === 'client');
  const offered = (period: Period) => totalOf(record, members, period, 'offered');
  const operations = (period: Period) =>
    sumOf(clients, ({ cells }) => sumOf(cellsIn(record.grid, cells, period), ({ due }) => due));
  const served = record.resources.flatMap((each) =>
    each.group === group && each.kind === 'units' ? each.members : [],
  );
  const ratio = nodeRatioOf(record.scale, group);
  const idle = (period: Period) => {
    const running = members.filter((each) => totalOf(record, [each], period, 'busy') > 0);
    // Nodes may pass work on in messages of their own, which only their resources see.
    const working = new Set(
      served.filter((each) => totalOf(record, [each], period, 'offered') > 0).map(({ node }) => node),
    );
    const { length } = running.filter(
      (each) => !working.has(each.node) && totalOf(record, [each], period, 'completed') === 0,
    );
    // A node of a cell with less than its true load may be idle by chance.
    return totalOf(record, members, period, 'completed') > 0 && factorOf(record.scale) < 2 * ratio
      ? { value: Math.round(ratio * length), population: Math.round(ratio * running.length) }
      : undefined;
  };
  const running = (period: Period) => ({
    value: (ratio * totalOf(record, members, period, 'busy')) / lengthOf(record, period),
    population: members.length,
  });
  const amplification = (period: Period) => quotient(offered(period), operations(period));
  return [
    requests('rate', 'requests', '1/s', (period) => rateIn(record, period, offered(period)), 'traffic'),
    requests('amplification', 'requests per client operation', 'count', amplification, 'amplification'),
    nodes('running', 'running nodes', 'count', running, 'level'),
    nodes('idle', 'nodes without requests', 'count', idle, 'idle'),
  ];
}

export function resourceSeries(record: TimeSeries, resource: Resource): Series[] {
  const { group, name, kind, members } = resource;
  const series = seriesFor({ source: 'resource', of: group, group, name });
  const population = members.length;
  const total = (period: Period, field: Field) => totalOf(record, members, period, field);
  const mean = (area: number, period: Period) => ({
    value: (factorOf(record.scale) * area) / lengthOf(record, period),
    population,
  });
  const peak = (period: Period, field: Field, scale = 1) => ({
    value: totalOf(record, members, period, field) / scale,
    population,
  });
  const rate = (field: Field) => (period: Period) => rateIn(record, period, total(period, field));
  const perNode = population > 1 ? ' per node' : '';
  const byNode = (most: number) => (period: Period) =>
    extremesOf(usesIn(record, resource, period).map(({ busy, time }) => Math.min(most, busy / time)));
  // A model's level may count the nodes or the work of a cell.
  if (kind === 'level')
    return record.scale ? [] : [series('mean', `${name}${perNode}`, 'count', byNode(Infinity), 'level')];
  if (kind === 'burst')
    return [series('spent', `${name} spent${perNode}`, 'ratio', byNode(1), 'utilisation')];
  const limited = members[0]!.capacity < Infinity ? utilisationSeries(record, resource) : [];
  if (kind === 'memory')
    return [
      ...limited,
      series('max', `${name} of a node, max`, 'MiB', (period) => peak(period, 'busyMax', MEBIBYTE)),
    ];
  const queue = (period: Period) =>
    mean(Math.max(0, total(period, 'present') - total(period, 'busy')), period);

  return [
    ...limited,
    series('use', `${name} in use`, kind === 'rate' ? '1/s' : 'count', (period) =>
      mean(total(period, 'busy'), period),
    ),
    series('queue', `${name}: waiting`, 'count', queue),
    series('queue-max', `${name}: longest queue`, 'count', (period) => peak(period, 'queueMax'), 'queue'),
    series('offered', `${name}: offered`, '1/s', rate('offered')),
    series('throughput', `${name}: completed`, '1/s', rate('completed')),
    series('rejected', `${name}: rejected`, '1/s', rate('rejected'), 'rejections'),
  ];
}

/**
 * The use of each member while its node ran. A running node that has never used the resource is idle. Members that are
 * not at a node with a model, such as the pools of clients, always exist.
 */
function usesIn(record: TimeSeries, { group, members }: Resource, period: Period) {
  const nodes = record.resources.find((each) => each.kind === 'nodes' && each.group === group)?.members ?? [];
  const uptimes = new Map(nodes.map((each) => [each.node, totalOf(record, [each], period, 'busy')]));
  const known = new Set(members.map(({ node }) => node));
  const unused = uptimes.has(members[0]!.node) ? nodes.filter(({ node }) => !known.has(node)) : [];
  return [...members, ...unused.map(({ node }) => ({ ...members[0]!, node, cells: [] }))]
    .map((member) => ({
      member,
      busy: totalOf(record, [member], period, 'busy'),
      time: uptimes.get(member.node) ?? lengthOf(record, period),
    }))
    .filter(({ time }) => time > 0);
}

function utilisationSeries(record: TimeSeries, resource: Resource): Series[] {
  const { group, name, kind, members } = resource;
  const { capacity } = members[0]!;
  const series = seriesFor({ source: 'resource', of: group, group, name });
  const thinning = kind === 'memory' ? 1 : thinningOf(record.scale, group);
  const size = kind === 'memory' ? formatBytes(capacity) : trimZeros(formatNumber(capacity));
  const label = resource.isShare ? name : `${name} (${size}${kind === 'rate' ? '/s' : ''})`;
  if (members.some(({ cells }) => cells.some((cell) => cell?.busiestKey))) {
    const byKey = (period: Period) => {
      let area = 0;
      for (let i = cellAt(record.grid, period.from); record.grid.borders[i]! < period.to; i++)
        area += highest(members.map(({ cells }) => cells[i]?.busiestKey ?? 0));
      return { value: Math.min(1, (thinning * area) / capacity / lengthOf(record, period)), population: 1 };
    };
    return [
      series(
        'busiest',
        `${capacity === 1 ? name : label} used, busiest at each time`,
        'ratio',
        byKey,
        'utilisation',
      ),
    ];
  }
  // Memory runs out at its peak, whatever its mean is.
  const byNode = (period: Period) =>
    extremesOf(
      usesIn(record, resource, period).map(({ member, busy, time }) =>
        Math.min(
          1,
          (kind === 'memory' ? totalOf(record, [member], period, 'busyMax') : (thinning * busy) / time) /
            member.capacity,
        ),
      ),
    );
  const ofGroup = (read: (busy: number, offered: number, time: number) => number) => (period: Period) => {
    const uses = usesIn(record, resource, period);
    const offered = sumOf(uses, ({ member, time }) => member.capacity * time);
    const value = read(
      sumOf(uses, ({ busy }) => busy),
      offered,
      lengthOf(record, period),
    );
    return Number.isFinite(value) ? { value, population: uses.length } : undefined;
  };
  const idlest = (period: Period) => {
    const found = byNode(period);
    return found && { value: found.idlest ?? found.value, population: found.population };
  };
  const used = `${label} used${members.length > 1 ? ' per node' : ''}${kind === 'memory' ? ', max' : ''}`;
  return [
    series(
      'capacity',
      `${name}: capacity`,
      'count',
      ofGroup((_, offered, time) => (nodeRatioOf(record.scale, group) * offered) / time),
    ),
    series(
      'utilisation',
      `${label} used, all nodes`,
      'ratio',
      ofGroup((busy, offered) => Math.min(1, (thinning * busy) / offered)),
    ),
    series('busiest', used, 'ratio', byNode, 'utilisation'),
    series('idlest', `${label} used, idlest node`, 'ratio', idlest),
  ];
}
