/** Monitoring that scrapes counters and histograms, evaluates alerts and answers queries. See docs/components/releases.md. */
import {
  type Context,
  duration,
  type Instant,
  type Model,
  type Request,
  share,
  worksAlone,
} from '../../src/model/index.js';
import { alertEvents, dueAlerts } from './channels.js';
import { type Alert, bucketsOf, checkParams, MONITORING, params } from './monitoring/params.js';
import type { Query } from './monitoring/query.js';
import { Scraper, type Usual } from './monitoring/scraper.js';

/** What `plugin/alert-history.ts` passes to `init`: the history of each target or, in its pilot run, a way to read that. */
export interface Start {
  readonly history?: ReadonlyMap<string, Usual>;
  /**
   * The alerts whose condition has lasted for their `for` in the history. Each has the time until which the condition counts
   * as true, because the queues of a run begin empty.
   */
  readonly lasting?: ReadonlyMap<string, Instant>;
  readonly reveal?: (scrapers: ReadonlyMap<string, Scraper>) => void;
  readonly onEvaluation?: (now: Instant) => void;
}

interface State {
  readonly start: Start;
  readonly scrapers: ReadonlyMap<string, Scraper>;
  /** For each alert whose condition is true, the time of the evaluation at which the condition became true. */
  readonly active: Map<string, Instant>;
  readonly firing: Set<string>;
  /** The alerts that only the history keeps from firing. */
  readonly due: Set<string>;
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
export const DASHBOARD_SCRAPES = 4;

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
  init(_durable, ctx, prepared) {
    const start = (prepared ?? {}) as Start;
    const { history, reveal } = start;
    const { targets, buckets, initialised, scrapeInterval, evaluationInterval, evaluationOffset } =
      ctx.params;
    const control = ctx.controlPlane();
    const scrapers = new Map(
      Object.entries(targets!).map(([group, gauges]) => [
        group,
        new Scraper(control, group, bucketsOf(buckets), initialised, gauges, history?.get(group)),
      ]),
    );
    reveal?.(scrapers);
    const state: State = {
      start,
      scrapers,
      active: new Map(),
      firing: new Set(),
      due: new Set(),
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
      if (now === 0) for (const alert of ctx.params.alerts ?? []) resume(state, alert, ctx);
      if (now >= state.evaluateAt) {
        state.start.onEvaluation?.(now);
        for (const alert of ctx.params.alerts ?? []) {
          evaluate(state, alert, now, ctx);
          lookAhead(state, alert, now, ctx);
        }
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
export const meets = ({ sign, threshold }: Alert, value = threshold): boolean =>
  sign * (value - threshold) > 0;

const holdsAt = ({ scrapers, start }: State, alert: Alert, now: Instant): boolean =>
  now < (start.lasting?.get(alert.name) ?? 0) ||
  alert.queries.every((query) => {
    const scraper = scrapers.get(query.group)!;
    return meets(alert, scraper.query(query, now, scraper.historyIn(query, now)));
  });

/** An alert whose condition holds in the history has been firing all along. */
function resume(state: State, alert: Alert, ctx: Ctx): void {
  const { name, pending } = alert;
  if (!state.start.lasting?.has(name) || !holdsAt(state, alert, 0)) return;
  state.active.set(name, -pending);
  state.firing.add(name);
  ctx.count('pages');
  ctx.track(`alert ${name}`, 'firing');
  ctx.emit(alertEvents, { alert: name, isFiring: true, isFromHistory: true });
}

function evaluate(state: State, alert: Alert, now: Instant, ctx: Ctx): void {
  const { active, firing } = state;
  const { name, pending } = alert;
  const holds = holdsAt(state, alert, now);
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

/** Reports whether an alert will fire once the history has left its windows, if the system stays as it has been of late. */
function lookAhead({ scrapers, firing, due }: State, alert: Alert, now: Instant, ctx: Ctx): void {
  const { name, queries } = alert;
  const scraper = scrapers.get(queries[0]!.group)!;
  const recent = Math.max(DASHBOARD_SCRAPES * ctx.params.scrapeInterval, Math.floor(now / 2));
  const isDue =
    !firing.has(name) &&
    recent <= now &&
    queries.some((query) => scraper.historyIn(query, now) > 0) &&
    queries.every((query) =>
      meets(alert, scraper.query({ ...query, window: Math.min(query.window, recent) }, now)),
    );
  if (isDue === due.has(name)) return;
  if (isDue) due.add(name);
  else due.delete(name);
  ctx.emit(dueAlerts, { alert: name, isDue });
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
