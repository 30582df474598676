/**
 * The mutations. Each changes a design in place, and leaves it unchanged if it does not apply.
 *
 * They receive the random choices, the duration `length` in seconds and the requests per second. Their sizes range from
 * harmless to ruinous, and their times are within the reach of the oracle's long run.
 */
import { timeText } from './oracle.mjs';

export const servicesOf = ({ nodes }) =>
  Object.keys(nodes).filter((name) => nodes[name].model === 'service' && nodes[name].params?.operations);

const stepListsOf = ({ params: { operations } }) =>
  Array.isArray(operations) ? [operations] : Object.values(operations).filter(Array.isArray);

const TIMER = /^(ttl|.*(Ttl|[iI]nterval|Every|Lifetime)|refresh|lease|retention|visibilityTimeout)$/;

export const MUTATIONS = {
  'long timer'({ nodes }, { pick, between, length }) {
    const timers = Object.values(nodes).flatMap(({ params = {} }) =>
      Object.keys(params).flatMap((key) => (TIMER.test(key) ? { params, key } : [])),
    );
    const timer = pick(timers);
    if (timer) timer.params[timer.key] = timeText(Math.ceil(length * between(1.1, 6)));
  },

  'expiring cache'(design, { pick, between, length }) {
    const service = design.nodes[pick(servicesOf(design))];
    if (!service) return;
    const ttl = timeText(Math.ceil(length * between(1.1, 6)));
    design.nodes.lookups = { model: 'caching/cache', params: { upstream: 'records', ttl, start: 'cold' } };
    const params = { cores: 16, service: timeText(length * between(0.005, 0.05)) };
    design.nodes.records = { model: 'database', params };
    for (const steps of stepListsOf(service)) steps.unshift('call lookups.read');
    for (const group of Object.values(design.clients)) group.keys = 'uniform(5)';
    design.warmUp ??= timeText(length / 10);
  },

  'late work'(design, { pick, between, length, rate }) {
    const service = design.nodes[pick(servicesOf(design))];
    if (!service) return;
    const operations = [
      `wait ${timeText(length * between(0.2, 2))}`,
      `compute ${timeText(between(2, 7) / rate)}`,
    ];
    design.nodes.deferred = { model: 'messaging/queue', params: { consumers: 'finisher', prefetch: 1000 } };
    design.nodes.finisher = { model: 'service', params: { cores: 1, threads: 1000, operations } };
    for (const steps of stepListsOf(service))
      steps.unshift({ 'by chance': { '20%': ['publish deferred'], '80%': ['wait 1us'] } });
  },

  'rare slow branch'(design, { pick, between, length, rate }) {
    const service = design.nodes[pick(servicesOf(design))];
    if (!service) return;
    const percent = pick([0.5, 1, 2]);
    const wait = length * between(1, 14);
    const branches = { [`${percent}%`]: [`wait ${timeText(wait)}`], [`${100 - percent}%`]: ['wait 1us'] };
    for (const steps of stepListsOf(service)) steps.unshift({ 'by chance': branches });
    const hanging = (rate * wait * percent) / 100 / (service.count ?? 1);
    service.params.threads = (service.params.threads ?? 8) + Math.ceil(hanging * between(0.2, 2));
  },

  skew({ clients }, { pick }) {
    const group = pick(Object.values(clients).filter(({ keys }) => keys));
    if (group) group.keys = `zipf(${pick([20, 200, 2000])}, ${pick([0.8, 1.1, 1.5])})`;
  },

  'periodic job'(design, { pick, between, length }) {
    const service = design.nodes[pick(servicesOf(design))];
    if (!service) return;
    const period = Math.ceil(
      length * (design.faults || pick([true, false]) ? between(0.15, 0.45) : between(1.1, 6)),
    );
    const work = timeText(Math.min(period, length) * between(0.01, 0.3));
    const params = { cores: pick([1, 2]), operations: { use: ['compute 1ms'], scan: [`compute ${work}`] } };
    design.nodes.archive = { model: 'service', params };
    design.nodes.reporter = {
      model: 'service',
      params: { schedule: { summary: timeText(period) }, operations: { summary: ['call archive.scan'] } },
      calls: { archive: { timeout: timeText(period) } },
    };
    for (const steps of stepListsOf(service)) steps.unshift('call archive.use');
  },

  fault(design, { pick, between, length }) {
    const group = design.nodes.archive ? 'archive' : pick(Object.keys(design.nodes));
    const action = pick([
      { slow: group, by: pick([2, 5]) },
      { pause: `${group}/1` },
      { crash: `${group}/1` },
    ]);
    const times = { at: timeText(length * between(0.3, 0.6)), for: timeText(length * between(0.02, 0.1)) };
    design.faults ??= [{ ...times, ...action }];
  },
};

/** Bounds of every kind. The numbers stay only if the measured value is 0 or 100 %. */
export function boundsFor(design, { pick, length }) {
  const clients = pick(Object.keys(design.clients));
  const { target } = design.clients[clients];
  const group = design.nodes.finisher ? 'finisher' : pick(Object.keys(design.nodes));
  const window = `in every ${timeText(Math.ceil(length / 4))}`;
  return [
    ...['p50', 'p95', 'p99', 'mean', 'max'].map((statistic) => `${statistic}(${clients}) < 1s`),
    `p90(${clients}) < 1s ${window}`,
    `availability(${clients}) > 99%`,
    `availability(${clients}) > 95% ${window}`,
    pick([`error-rate(${clients}) < 1%`, `error-rate(${clients}) <= 0%`]),
    `throughput(${clients}) > 1/s`,
    `utilisation(${group}) < 95%`,
    `backlog(${group}) < 10`,
    pick([`queue(${group}) < 1`, `delayed(${group}) < 5%`, `dropped(${group}) < 1%`]),
    pick([
      `request-rate(${group}) < 1/s`,
      `amplification(${group}) < 1`,
      `attempts(${clients} -> ${target}) < 2`,
    ]),
    ...(design.faults
      ? [`rto(${clients}) < 1s`, `p90(${clients}) < 1s ${pick(['during', 'outside'])} faults`]
      : []),
  ];
}
