/**
 * Compares the blind search of hunts with a search that keeps and mutates the cases which reach new orders of messages,
 * as Mallory does (Meng et al., CCS 2023).
 *
 *     npm run bench -- feedback [seconds per row]
 *
 * Each row counts how often a published error is found in the same CPU time. The corpus is cleared after each find.
 */
import { runCase } from '../src/experiment/hunt/case.js';
import { createCases, generateScenario } from '../src/experiment/hunt/generate.js';
import type { OnSend } from '../src/experiment/run/simulate/sent-messages.js';
import { openScenario } from '../src/host/files/scenario-file.js';
import { chance, chooseBy, oneOf } from '../src/kernel/choose.js';
import { createStreams } from '../src/kernel/random.js';
import type { Scenario } from '../src/scenario/scenario.js';
import { usedMs } from './measure.js';

const BUDGET_MS = 1000 * Number(process.argv[2] ?? 120);
const ERRATA = [
  ['paxos', 'accept-without-promise'],
  ['vr', 'state-transfer'],
] as const;
/** The share of runs that mutate a kept case, and the number of recent cases that are kept. */
const MUTATED = 0.6;
const CORPUS_MAX = 30;

for (const [protocol, flaw] of ERRATA) {
  const { scenario, hunting, models } = await openScenario(`scenarios/consensus/${protocol}-hunt.yaml`).load([
    { path: 'nodes.db.params.flaw', value: flaw },
  ]);
  const cases = createCases([scenario], hunting, models);
  for (const hasFeedback of [false, true]) {
    const choose = chooseBy(createStreams(flaw).named('feedback'));
    const orders = new Set<string>();
    const corpus: Scenario[] = [];
    let runs = 0;
    let found = 0;
    for (const began = usedMs(); usedMs() - began < BUDGET_MS; runs++) {
      const fresh = generateScenario(cases, models, String(runs));
      const next =
        corpus.length > 0 && chance(choose, MUTATED) ? mutated(oneOf(choose, corpus), fresh) : fresh;
      const known = orders.size;
      const { failures } = runCase(next, models, hasFeedback ? { onSend: recorderOf(orders) } : {});
      if (orders.size > known && corpus.push(next) > CORPUS_MAX) corpus.shift();
      if (failures.length === 0) continue;
      found++;
      orders.clear();
      corpus.length = 0;
    }
    console.log(`${flaw}, ${hasFeedback ? 'with feedback' : 'blind'}: found ${found} times in ${runs} runs`);

    /** Repeats the case with other random numbers, or keeps its beginning and takes later faults from the fresh case. */
    function mutated(kept: Scenario, fresh: Scenario): Scenario {
      if (chance(choose, 0.5)) return { ...kept, seed: fresh.seed };
      const cut = kept.duration * choose.share();
      const later = fresh.faults.filter(({ at }) => at > cut && at < kept.duration);
      return later.length === 0
        ? { ...kept, seed: fresh.seed }
        : { ...kept, faults: [...kept.faults, ...later].slice(0, 2 * hunting.faults.max) };
    }
  }
}

/** Records each sequence of three different kinds of message that one node sends. */
function recorderOf(orders: Set<string>): OnSend {
  const recent = new Map<string, readonly string[]>();
  return ({ name }, { kind }) => {
    const kinds = recent.get(name) ?? [];
    if (kinds.at(-1) === kind) return;
    const next = [...kinds.slice(-2), kind];
    recent.set(name, next);
    orders.add(next.join());
  };
}
