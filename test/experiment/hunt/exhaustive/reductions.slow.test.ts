/** The reductions lose nothing: a plain search finds the same outcomes and the same violations. */
import { afterAll, expect, test } from 'vitest';
import { Histories } from '../../../../src/experiment/hunt/exhaustive/histories.js';
import { Search } from '../../../../src/experiment/hunt/exhaustive/search.js';
import { habitatsIn, systemOf } from '../../../../src/experiment/hunt/exhaustive/system.js';
import { Transitions } from '../../../../src/experiment/hunt/exhaustive/transitions.js';
import { effort } from '../../../support/effort.js';
import { protocolOf } from './generated-models.js';
import { loaded } from './searched.js';

/** Searches to the end, past all violations. The outcomes are the results of the completed operations, with their verdict. */
function explored(number: number, subject: 'histories' | 'invariants', revived: Set<string> | undefined) {
  const { model, text, bounds } = protocolOf(number);
  const { scenario, models, hunting } = loaded(text, model);
  const checked = systemOf(scenario, models, hunting);
  const outcomes = new Set<string>();
  const violates = (clients) => {
    const completed = clients[0].operations.filter(({ outcome }) => outcome === 'ok');
    const results = completed.map(({ f, input, output }) => `${f} ${input} ${output}`).sort();
    outcomes.add(String(results));
    if (checked.violates(clients)) outcomes.add('violation');
    return false;
  };
  const system = { ...checked, violates };
  const transitions = new Transitions(habitatsIn(system.world, 'unread', true));
  const tables = {
    system,
    transitions,
    histories: new Histories(system, transitions),
    losesReplies: number % 4 === 0,
    checkedRules: new Set<string>(),
  };
  const search = new Search(tables, { subject, bounds, revived });
  while (!search.isDone && !outcomes.has('invariant')) if (search.advance()) outcomes.add('invariant');
  return { outcomes: [...outcomes].sort(), states: search.states };
}

const seen = { violation: 0, invariant: 0, revived: 0, smaller: 0, all: 0 };

test.each([...Array(effort(25, 200)).keys()])('protocol %i', (number) => {
  const revived = new Set<string>();
  for (const subject of ['histories', 'invariants'] as const) {
    const [plain, reduced] = [undefined, revived].map((each) => explored(number, subject, each));
    expect(reduced!.outcomes).toEqual(plain!.outcomes);
    for (const kind of ['violation', 'invariant'] as const)
      seen[kind] += Number(plain!.outcomes.includes(kind));
    if (subject === 'histories') seen.smaller += Number(reduced!.states < plain!.states);
  }
  seen.revived += Number(revived.size > 0);
  seen.all++;
});

// The comparison would prove nothing if all protocols were alike, or if nothing was reduced.
afterAll(() => {
  for (const kind of ['violation', 'invariant', 'revived'] as const) {
    expect(seen[kind], kind).toBeGreaterThan(seen.all / 10);
    expect(seen[kind], kind).toBeLessThan(seen.all);
  }
  expect(seen.smaller).toBeGreaterThan(seen.all / 2);
});
