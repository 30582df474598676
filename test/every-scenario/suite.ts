/**
 * Every scenario of the repository runs, has the verdict that its file states, and gives the same bytes when run again.
 *
 * A file that is meant to fail has the comment `EXPECTED: fail`. Such files are the negative controls.
 * A file with a sweep is also run at the first and the last point, where its expectations must hold too. The exceptions
 * are designs, whose last point is the rejected alternative, and outages, whose first point is the incident.
 *
 * Outside `npm run soak -- full`, a long scenario is only run as written. It is neither repeated nor swept.
 * That command also gives each file the final verdict at its full size, whereas the suite stops at the measured period.
 */

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { summary } from '../../reports/pages/run-page.js';
import { reasonText } from '../../reports/reason-text.js';
import { createExperiment } from '../../src/experiment/experiment.js';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import type { RunSummary } from '../../src/experiment/run/summary.js';
import { evaluateRecord, runOne } from '../../src/experiment/run-one.js';
import { SEEDS } from '../../src/experiment/verdict/constants.js';
import { parseScenario } from '../../src/host/builtin.js';
import { published } from '../../src/host/cli/published.js';
import { withKeywords, withoutKeywords } from '../../src/language/outside.js';
import { keywordsOf } from '../../src/scenario/family.js';
import { problemsOfRun } from '../reports/charts/check.js';
import { validate } from '../scenario/json-schema-validator.js';
import { decided } from '../support/advice.js';
import { chartNames } from '../support/charts.js';
import { effort } from '../support/effort.js';
import { once } from '../support/once.js';
import { partOf } from '../support/part.mjs';
import {
  FOLDER,
  files,
  load,
  models,
  pointOf,
  type Settings,
  scenarioOf,
  shipped,
  textOf,
} from '../support/small-scenario.js';
import { heightOf } from '../support/terminal.js';

/** Enough runs for a smoke test. More are added if the verdict is inconclusive, up to the number that users get. */
const RUNS = effort(1, 2);
/** Slowly changing queues and tight bounds on shares need more runs to decide their expectations. */
const MORE: Readonly<Record<string, number>> = {
  'capacity/ad-serving.yaml': 2,
  'capacity/chat-fan-out.yaml': 32,
  'queueing/call-centre.yaml': 6,
  'queueing/hockey-stick.yaml': 4,
  'queueing/priority.yaml': 2,
  'queueing/variability.yaml': 2,
  'releases/quiet-canary.yaml': 20,
  'releases/small-canary.yaml': 10,
  'replication/quorum-price.yaml': 2,
  'replication/quorum-visibility.yaml': 3,
  'transactions/coordinator-dies.yaml': 2,
};
/** Only runs of the length in the file decide the bounds at the ends of these sweeps. */
const FULL_LENGTH: Readonly<Record<string, Settings>> = {
  'queueing/hockey-stick.yaml': { duration: '2000s' },
  'queueing/variability.yaml': { duration: '1000s' },
};
const rate = (group: string, perS: number): Settings => ({
  [`clients.${group}.arrivals`]: `poisson(${perS}/s)`,
});
/** Makes the queue fill early, because a queue that is still filling at the end of a run counts as a growing backlog. */
const SOON_FULL: Settings = { duration: '2s', warmUp: '1s', 'nodes.shard.params.queueLimit': '200' };
const ALWAYS: Readonly<Record<string, Settings>> = {
  'partitioning/celebrity-reads.yaml': SOON_FULL,
  'partitioning/celebrity-writes.yaml': SOON_FULL,
};
/** Further reductions that apply outside campaigns. A few thousand operations are enough for these expectations. */
const FEWER: Readonly<Record<string, Settings>> = {
  'capacity/ad-serving.yaml': { duration: '6s', warmUp: '1s' },
  // Half as many deliveries that take twice as long give the same bursts of work.
  'capacity/chat-fan-out.yaml': {
    'clients.members.arrivals': 'poisson(50/s, batch=geometric(mean=100))',
    'nodes.gateway.params.service': 'exponential(1ms)',
  },
  'caching/expire-together.yaml': { duration: '9s' },
  'clocks/size.yaml': rate('app', 100),
  'consensus/raft-membership-change.yaml': { ...rate('app', 60), ...rate('anybody', 30) },
  'designs/photo-feed.yaml': { ...rate('users', 600), 'nodes.redis.params.capacity': '10k' },
  // The tests of the README run this file as it is.
  'designs/web-stack.yaml': rate('users', 400),
  'examples/distributions.yaml': { duration: '8s' },
  'queueing/tail-at-scale.yaml': { duration: '3s', 'clients.users.until': '1s' },
  'replication/quorum-price.yaml': { duration: '8s', 'clients.app.until': '6s' },
  'replication/quorum-visibility.yaml': { duration: '8s', 'clients.app.until': '6s' },
  'services/frontend.yaml': rate('visitors', 80),
  'services/lost-leader.yaml': rate('shoppers', 80),
};
/** These pass in the measured period of their first seed, so they need the whole verdict. The settings keep its continuation short. */
const CONTINUED: Readonly<Record<string, Settings>> = {
  'consensus/raft-lease-clock-drift.yaml': {},
  'services/breaker-by-chance.yaml': {},
  'storage/burst-credits.yaml': { duration: '5s', maxEvents: '200000' },
};
/** The last points of these sweeps are overloaded on purpose, and nothing else fails there. */
const OVERLOADED = ['queueing/priority.yaml'];
/** The first points of these sweeps are the designs that the scenarios warn against, so they must fail. */
const BEGIN_BADLY = [
  'overload/vulnerable.yaml',
  'consensus/etcd-restart.yaml',
  'consensus/raft-check-quorum.yaml',
  'consensus/raft-snapshot-loop.yaml',
  'databases/functions-and-pooler.yaml',
  'databases/pooler-restart.yaml',
  'databases/hikari-outage.yaml',
  'databases/waiter-order.yaml',
  'databases/dropped-table.yaml',
  'releases/new-store.yaml',
  'caching/cold-restart.yaml',
  'capacity/live-heap.yaml',
  'capacity/label-cardinality.yaml',
  'capacity/tail-sampler.yaml',
  'coordination/lease-length.yaml',
  'messaging/search-freshness.yaml',
  'messaging/search-refresh.yaml',
  'caching/signing-key-rotation.yaml',
  'examples/bloom-filter.yaml',
  'examples/distinct-counter.yaml',
  'partitioning/dynamodb-hot-partition.yaml',
  'partitioning/kinesis-hot-shard.yaml',
  'services/graphql-n-plus-one.yaml',
  'services/resilience4j-defaults.yaml',
  'services/retry-amplification.yaml',
  'transactions/three-phase-commit.yaml',
  'regions/cells.yaml',
  'regions/dns-resolver.yaml',
  'regions/slow-zone.yaml',
  'releases/quiet-canary.yaml',
  'releases/silent-consumers.yaml',
  'scaling/from-zero.yaml',
  'scaling/pod-sizes.yaml',
  'scaling/throttled.yaml',
  'streaming/catch-up.yaml',
  'scaling/noisy-neighbour.yaml',
  'streaming/rolling-restart.yaml',
  'streaming/watermark-delay.yaml',
  'traffic/grpc-new-pods.yaml',
  'traffic/keep-alive-race.yaml',
  'traffic/websockets-behind-nginx.yaml',
];
/** The last point of these sweeps violates one bound. */
const END_BADLY = ['consensus/cluster-size.yaml', 'replication/speculative-retry.yaml'];
/** In this mode a model throws if it shares a message or a disk record. The event queue must not affect the result. */
const STRICT = { queue: 'heap', freeze: true } as const;
/** A scenario is long if its runs have more events than this. */
const EVENTS_MAX = effort(50_000, Infinity);

const schema = JSON.parse(readFileSync(new URL('foretell.schema.json', FOLDER), 'utf8'));

function outcomeAt(file: string, end: 'first' | 'last') {
  const failure = (reasons: unknown) => ({ verdict: 'fail', reasons });
  if (end === 'last' && OVERLOADED.includes(file))
    return failure([expect.stringContaining('grows without bound')]);
  if ((end === 'first' ? BEGIN_BADLY : END_BADLY).includes(file)) return failure([expect.any(String)]);
  // At the full size, 40 writers finish a celebrity's 200 jobs in 0.26 s, so their order does not matter.
  if (file === 'designs/news-feed.yaml') return { verdict: 'pass', reasons: [] };
  if (file.startsWith(end === 'first' ? 'outages/' : 'designs/')) return failure(expect.any(Array));
  return { verdict: 'pass', reasons: [] };
}

/** Uses all the runs of the file only if a few do not decide. */
function decidedPoint(file: string, at: Settings, few: number) {
  const point = pointOf(file, at, { runs: few });
  return point.verdict === 'inconclusive'
    ? pointOf(file, { ...at, ...FULL_LENGTH[file] }, { runs: scenarioOf(file).runs ?? 1 })
    : point;
}

const PARTS = 6;

/** Tests every sixth scenario. Each part has its own file, so that workers can share the scenarios. `PART` divides a file further. */
export function testPart(part: number): void {
  describe.each(partOf(partOf(files, `${part}/${PARTS}`)))('%s', testScenario);
}

function testScenario(file: string): void {
  const text = textOf(file);
  const full = parseScenario(text, { file, models, charts: chartNames });
  const few = MORE[file] ?? Math.min(RUNS, (full.ok && full.scenario.runs) || 1);
  const fewer = ALWAYS[file] ?? effort(FEWER[file], {});
  const parsed = load(file, fewer);

  const asWritten = once(async () => {
    if (!parsed.ok) throw new Error(`${file} has problems`);
    const { scenario } = parsed;
    const runs = Math.min(few, scenario.runs ?? few);
    const seeds = seedsOf(scenario.seed, scenario.runs ?? SEEDS.max);
    const experiment = createExperiment(scenario, models, { seeds, version: 'test', file, follow: 'system' });
    const isOpen = () => experiment.result().verdict === 'inconclusive';
    const summaries: RunSummary[] = [];
    for (const seed of seeds) {
      if (experiment.done >= runs && (experiment.done >= experiment.needed || !isOpen())) break;
      const run = evaluateRecord(scenario, models, experiment.simulate(seed), {});
      experiment.add(run);
      summaries.push(run.summary);
    }
    const isLong = summaries.reduce((sum, { events }) => sum + events, 0) > EVENTS_MAX;
    return { report: (await experiment.concludeWithCause()).report, scenario, summaries, isLong };
  });

  test('has the stated verdict', async () => {
    const expected = /EXPECTED: (fail|inconclusive)/.exec(text)?.[1] ?? 'pass';
    const settings = CONTINUED[file] ?? effort(undefined, {});
    const result = settings ? await decided(text, settings) : (await asWritten()).report.result;
    expect({ verdict: result.verdict, reasons: expected === 'pass' ? result.reasons : [] }).toEqual({
      verdict: expected,
      reasons: [],
    });
    if (shipped.includes(file))
      expect(result.expectations.flatMap(({ dilution }) => dilution ?? [])).toEqual([]);
    // The output of `--json` matches its schema.
    expect(validate(schema, JSON.parse(JSON.stringify(published(result))), schema.$defs.result)).toEqual([]);
  });

  test('has the same result when run again with the other event queue', async ({ skip }) => {
    const { scenario, summaries, isLong } = await asWritten();
    skip(isLong);
    for (const { seed, digest } of summaries.slice(0, RUNS))
      expect(runOne(scenario, models, seed, STRICT).summary.digest).toBe(digest);
  });

  test('can be passed between threads unchanged', () => {
    const scenario = scenarioOf(file);
    const copy = structuredClone(withoutKeywords(scenario));
    expect(withKeywords(copy, keywordsOf(scenario.families))).toEqual(scenario);
  });

  test('prints at most 30 lines if it passes, and at most 45 otherwise', async () => {
    const { report } = await asWritten();
    const written = { report: `out/${file}/seed-1-runs-1-01234567/report.html` };
    const output = summary(
      { ...report, result: { ...report.result, files: written } },
      { width: 80, color: false },
    );
    expect(heightOf(output)).toBeLessThanOrEqual(report.result.verdict === 'pass' ? 30 : 45);
    expect(output).not.toMatch(/undefined|NaN|more warning/);
  });

  test('has legible charts that agree with its result', async () => {
    const { report } = await asWritten();
    expect(await problemsOfRun(report)).toEqual([]);
  });

  const swept = full.ok ? full.sweep : [];
  const ends: Settings[] = [0, -1].map((at) =>
    Object.fromEntries(swept.map(({ path, values }) => [path, values.at(at)!])),
  );
  test.for(swept.length === 0 ? [] : ends)(
    'has the expected verdict at an end of its sweep: %j',
    async (settings, { skip }) => {
      const { report, isLong } = await asWritten();
      const at = { ...fewer, ...settings };
      const isAsWritten = parsed.ok && isDeepStrictEqual(scenarioOf(file, at), parsed.scenario);
      const isKnown = isAsWritten && few <= (parsed.scenario.runs ?? few);
      skip(isLong && !isKnown);
      const { verdict, reasons } = isKnown ? report.result : decidedPoint(file, at, few);
      expect({ verdict, reasons: reasons.map(reasonText) }).toEqual(
        outcomeAt(file, settings === ends[0] ? 'first' : 'last'),
      );
    },
  );
}
