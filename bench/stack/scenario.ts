/** Turns the overlay and an experiment into the arguments of a Foretell command. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { type Experiment, type Fault, P99_MS_MAX, WARM_UP } from './experiments.js';
import { type Changes, OVERLAY } from './settings.js';

export type Design = Pick<Experiment, 'ratePerS' | 'duration' | 'changes' | 'faults' | 'asksCollapse'>;

/** The imported file, and a `--set` for each change to it. Without a duration, Foretell chooses the times. */
export function argumentsOf(
  imported: string,
  design: Omit<Design, 'duration'> & Partial<Design>,
): readonly string[] {
  const { ratePerS, duration, changes, faults = [], asksCollapse } = design;
  const experiment = {
    duration: duration === undefined ? null : `${duration}s`,
    warmUp: duration === undefined ? null : `${WARM_UP}s`,
    'clients.users.arrivals': `poisson(${ratePerS}/s)`,
    faults: faults.map(faultOf),
    expect: [asksCollapse ? 'no-collapse' : `p99(users) < ${P99_MS_MAX}ms`],
    // The overlay has replaced the guesses.
    unknown: [],
  };
  const tree = parse(readFileSync(imported, 'utf8'));
  const settings: Changes = Object.assign({}, OVERLAY, experiment, ...faults.map(additionsFor), changes);
  const options = Object.entries(settings).map(([path, value]) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return ['--set', `${path}=${text.replace(/\{\{([\w.-]+)\}\}/g, (_, step) => timeAt(tree, step))}`];
  });
  return [imported, ...options.flat()];
}

function timeAt(tree: unknown, path: string): string {
  const step = path.split('.').reduce((value, key) => (value as Changes | undefined)?.[key], tree);
  const time = /^(?:compute|wait) (.+)/.exec(String(step))?.[1];
  if (time === undefined) throw new Error(`the overlay needs a step with a time at ${path}`);
  return time;
}

function faultOf(fault: Fault): Changes {
  if (fault.kind === 'slow-pricing') return { at: '0s', slow: 'pricing', by: fault.by };
  const period = { at: `${fault.at}s`, for: `${fault.for}s` };
  switch (fault.kind) {
    case 'restart-redis':
      return { ...period, crash: 'redis' };
    case 'restart-web':
      return { ...period, crash: `web/${fault.node}` };
    case 'restart-pricing':
      return { ...period, crash: 'pricing' };
    case 'slow':
      return { ...period, slow: fault.of, by: fault.by };
    case 'stall-redis':
      return { ...period, pause: 'redis' };
    case 'stall':
      return { ...period, pause: 'postgresql' };
    case 'migration':
      return { at: `${fault.alterAt}s`, migrate: 'postgresql' };
  }
}

/** A migration needs its long transaction. Adding a column without a default changes only the catalogue, so it takes a nominal 1 ms. */
function additionsFor(fault: Fault): Changes {
  if (fault.kind !== 'migration') return {};
  return {
    'operations.report': 'read',
    'nodes.postgresql.params.service.report': `${fault.for}s`,
    'nodes.postgresql.params.migration': {
      table: ['pg-query-update-postgres', 'report'],
      alter: { time: '1ms' },
    },
    'clients.analyst': {
      target: 'postgresql',
      arrivals: `trace([${fault.at}s])`,
      operations: { report: '100%' },
      timeout: '1min',
    },
  };
}
