/** Writes a scenario from the measurements that were found in a user's files. */
import { listed } from '../kernel/text.js';
import { UsageError } from '../kernel/thrown.js';
import { didYouMean, oneOf } from '../language/suggest.js';
import { Draft } from './draft.js';
import type { Found } from './found.js';
import { applyLoadTests, boundThreads, slowestOf } from './load-tests/apply.js';
import { applyManifests } from './manifests.js';
import { assumePolicies } from './policies.js';
import { reconcile } from './reconcile.js';
import type { Simulation } from './simulation.js';
import { accountOf, hasWork, renamingsOf, warningsAbout } from './traces/accounting.js';
import { analyse } from './traces/analyse.js';
import { quantileOf } from './traces/measurement.js';
import { writeGroups } from './traces/write-groups.js';
import { writeSizes } from './traces/write-sizes.js';
import { writeSteps } from './traces/write-steps.js';

/** The values that the user can state, each as `GROUP=VALUE` or as `CALLER.CALLEE=VALUE`. */
export const STATED = {
  count: { of: 'group', path: ['count'] },
  cores: { of: 'group', path: ['params', 'cores'] },
  threads: { of: 'group', path: ['params', 'threads'] },
  pool: { of: 'call', path: ['limit'] },
  timeout: { of: 'call', path: ['timeout'] },
  attempts: { of: 'call', path: ['attempts'] },
} as const;

export type ImportOptions = { readonly [K in keyof typeof STATED]?: readonly string[] } & {
  readonly name: string;
  /** The share of the requests that were traced. */
  readonly sampling?: number | undefined;
  /** Runs a scenario once. Returns `undefined` if it is invalid. */
  readonly simulate?: (text: string) => Simulation | undefined;
};

/**
 * Adds warnings and comparisons to `found`. Throws `UsageError` if the traces hold no work, or if an option names
 * something that the measurements do not have.
 */
export function draftOf(found: Found, options: ImportOptions): Draft {
  const draft = new Draft();
  const system = analyse(found.spans, options.sampling);
  draft.set(['name'], options.name);
  draft.set(['question'], 'What latency does the measured system have at this load?');
  draft.set(['runs'], 5);
  if (system.traces > 0) {
    const account = accountOf(found.spans, system);
    if (!hasWork(system))
      throw new UsageError(
        `the scenario would have no work, because no usable span of a service has a duration. ${account} Export whole traces after their spans have ended`,
      );
    draft.preface.push(
      `${account} The numbers after "n=" and "of" are sample sizes. Waiting that has no span of its own is part of the times, so traces from a low load predict best.`,
    );
    const renamings = renamingsOf(found.spans, system);
    draft.preface.push(...renamings);
    found.account.push(account, ...renamings);
    found.warnings.push(...warningsAbout(system));
    writeGroups(draft, system);
  }
  applyManifests(draft, found);
  const loadTest = applyLoadTests(draft, found);
  for (const option of Object.keys(STATED) as (keyof typeof STATED)[])
    for (const text of options[option] ?? []) applyStated(draft, option, text);
  if (loadTest !== undefined && system.traces === 0) boundThreads(draft, loadTest);
  found.warnings.push(...writeSizes(draft, system, loadTest?.sizes));
  writeSteps(draft, system);
  guessCounts(draft);
  const traced = Array.from(system.entries.values(), ({ latencies }) => quantileOf(latencies, 1) ?? 0);
  assumePolicies(draft, Math.max(...traced, loadTest === undefined ? 0 : slowestOf(loadTest)));
  reconcile(draft, found, system, loadTest, (omitted) => options.simulate?.(draft.text(omitted)));
  const unread = [...new Set(found.problems.map(({ file }) => file.replace(/.*[\\/]/, '')))];
  if (unread.length > 0) found.warnings.push(`Some or all of ${listed(unread, 3)} could not be imported.`);
  draft.preface.push(...found.warnings.map((warning) => `Warning: ${warning}`));
  return draft;
}

/** The number of nodes matters only if a node has a limit. */
function guessCounts(draft: Draft): void {
  for (const group of draft.keys(['nodes'])) {
    const isLimited = draft
      .keys(['nodes', group, 'params'])
      .some(
        (key) =>
          (key === 'cores' || key === 'threads') &&
          draft.get(['nodes', group, 'params', key]) !== 'unlimited',
      );
    if (isLimited && draft.get(['nodes', group, 'count']) === undefined)
      draft.guess(['nodes', group, 'count'], `The files show no more than one node of ${group}.`);
  }
}

function applyStated(draft: Draft, option: keyof typeof STATED, text: string): void {
  const { of, path } = STATED[option];
  const groups = draft.keys(['nodes']);
  const callsOf = (group: string) =>
    draft.keys(['nodes', group, 'calls']).map((callee) => `${group}.${callee}`);
  const known = of === 'group' ? groups : groups.flatMap(callsOf);
  const [name = '', value = ''] = text.split('=');
  const isUnlimited = value === 'unlimited' && (option === 'cores' || option === 'threads');
  if (!known.includes(name)) {
    const hint = didYouMean(name, known);
    const names = known.length === 0 ? 'the files show none' : oneOf(known);
    throw new UsageError(
      `--${option} ${text}: expected a ${of} before "=": ${names}${hint ? `; ${hint}` : ''}`,
    );
  }
  if (option === 'timeout' ? value === '' : !isUnlimited && !/^[1-9]\d*$/.test(value))
    throw new UsageError(
      `--${option} ${text}: expected ${option === 'timeout' ? 'a duration' : 'a whole number'} after "="`,
    );
  const [group = '', callee] = name.split('.');
  const written =
    option === 'timeout' ? value : option === 'pool' ? `pool(${value})` : isUnlimited ? value : Number(value);
  draft.set(
    ['nodes', group, ...(callee === undefined ? [] : ['calls', callee]), ...path],
    written,
    `given with --${option}`,
  );
}
