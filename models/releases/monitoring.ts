/** Monitoring that scrapes counters and histograms, evaluates alerts and answers queries. See docs/how-to/alerts.md. */
import {
  type Context,
  duration,
  type Instant,
  type Model,
  type Request,
  share,
  worksAlone,
} from '../../src/model/index.js';
import { alertEvents } from './channels.js';
import { type Alert, bucketsOf, checkParams, MONITORING, params } from './monitoring/params.js';
import type { Query } from './monitoring/query.js';
import { Scraper } from './monitoring/scraper.js';

interface State {
  readonly scrapers: ReadonlyMap<string, Scraper>;
  /** For each alert whose condition is true, the time of the evaluation at which the condition became true. */
  readonly active: Map<string, Instant>;
  readonly firing: Set<string>;
  scrapeAt: Instant;
  evaluateAt: Instant;
}

/** What a dashboard would show at each evaluation, for the worst target. */
const measures = {
  'scraped-errors': { ...share('scraped error rate'), isAmount: true as const },
  'scraped-p99': duration('scraped p99 latency'),
};

interface Monitoring {
  measures: keyof typeof measures;
  params: typeof params;
  state: State;
  messages: Request | { readonly kind: 'wake' };
}

type Ctx = Context<Monitoring>;

/** A dashboard averages over this many scrapes, as Grafana does by default. */
const DASHBOARD_SCRAPES = 4;

export const monitoring: Model<Monitoring> = {
  name: MONITORING,
  about:
    'Scrapes counters, gauges and histograms as Prometheus does, and pages on thresholds and burn rates. It sees only what the nodes export.',
  source:
    'measurements of Prometheus 2.42; Beyer et al., The Site Reliability Workbook, 2018, chapter 5 (Alerting on SLOs)',
  leavesOut:
    'the delays and grouping of Alertmanager, scrapes that the network delays or loses, different scrape times for each target, data that survives a crash',
  operations: {
    query: 'returns the value of a metric for the gate of a rollout',
    alerts: 'returns the names of the alerts that are firing',
  },
  countMax: 1,
  params,
  traits: [worksAlone(true)],
  checkParams,
  measures,
  callees: [],
  init(_durable, ctx) {
    const { targets, buckets, initialised, scrapeInterval, evaluationInterval, evaluationOffset } =
      ctx.params;
    const control = ctx.controlPlane();
    const scrapers = new Map(
      Object.entries(targets!).map(([group, gauges]) => [
        group,
        new Scraper(control, group, bucketsOf(buckets), initialised, gauges),
      ]),
    );
    const state: State = {
      scrapers,
      active: new Map(),
      firing: new Set(),
      scrapeAt: nextOnGrid(control.now(), scrapeInterval, 0),
      evaluateAt: nextOnGrid(control.now(), evaluationInterval, evaluationOffset),
    };
    sleep(state, ctx);
    return state;
  },
  on: {
    wake(state, _, ctx) {
      const { scrapeInterval, evaluationInterval, evaluationOffset } = ctx.params;
      const now = ctx.controlPlane().now();
      if (now >= state.scrapeAt) {
        for (const scraper of state.scrapers.values()) scraper.scrape(now);
        state.scrapeAt = nextOnGrid(now + 1, scrapeInterval, 0);
      }
      if (now >= state.evaluateAt) {
        for (const alert of ctx.params.alerts ?? []) evaluate(state, alert, now, ctx);
        showDashboard(state, now, ctx);
        state.evaluateAt = nextOnGrid(now + 1, evaluationInterval, evaluationOffset);
      }
      sleep(state, ctx);
    },
    request({ scrapers, firing }, request, ctx) {
      if (request.f === 'alerts') return ctx.ok(request, [...firing]);
      const query = request.value as Query | null | undefined;
      const scraper = scrapers.get(query?.group ?? '');
      if (scraper === undefined) return ctx.fail(request, 'not a query about a target');
      ctx.ok(request, scraper.query(query!, ctx.controlPlane().now()) ?? null);
    },
  },
};

const nextOnGrid = (from: Instant, step: number, offset: number): Instant =>
  offset + Math.max(0, Math.ceil((from - offset) / step)) * step;

const sleep = ({ scrapeAt, evaluateAt }: State, ctx: Ctx): void =>
  ctx.setTimer({ kind: 'wake' }, Math.min(scrapeAt, evaluateAt) - ctx.controlPlane().now());

/** A query without a result does not meet the condition, and so ends an alert that is firing. */
function evaluate({ scrapers, active, firing }: State, alert: Alert, now: Instant, ctx: Ctx): void {
  const { name, queries, sign, threshold, pending } = alert;
  const holds = queries.every(
    (query) => sign * ((scrapers.get(query.group)!.query(query, now) ?? threshold) - threshold) > 0,
  );
  if (holds) active.set(name, active.get(name) ?? now);
  else active.delete(name);
  const isFiring = holds && now - active.get(name)! >= pending;
  if (isFiring === firing.has(name)) return;
  if (isFiring) firing.add(name);
  else firing.delete(name);
  if (isFiring) ctx.count('pages');
  ctx.track(`alert ${name}`, isFiring ? 'firing' : 'resolved');
  ctx.emit(alertEvents, { alert: name, isFiring });
}

function showDashboard({ scrapers }: State, now: Instant, ctx: Ctx): void {
  const window = DASHBOARD_SCRAPES * ctx.params.scrapeInterval;
  const show = (measure: keyof typeof measures, metric: Query['metric']) => {
    const values = [...scrapers.values()].flatMap(
      (each) => each.query({ metric, version: null, window }, now) ?? [],
    );
    if (values.length > 0) ctx.measure(measure, Math.max(...values));
  };
  show('scraped-errors', 'error-rate');
  show('scraped-p99', { quantile: 0.99 });
}
