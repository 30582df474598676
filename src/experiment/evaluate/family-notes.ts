/** Collects what the families need in order to comment on a result, and asks them for their notes. */
import type { FamilyNote } from '../../analysis/results/notes.js';
import type { Row } from '../../analysis/results/result.js';
import { pushTo } from '../../kernel/collect.js';
import { gcWarnings } from '../../scenario/gc-notes.js';
import { unreceivedWarnings } from '../../scenario/received.js';
import type { RunFindings, Scenario } from '../../scenario/scenario.js';
import type { RunSummary } from '../run/summary.js';

export interface FamilyNotes {
  readonly collected: RunFindings['collected'];
  add(run: Pick<RunSummary, 'measures' | 'faults' | 'prepared' | 'collected'>): void;
  /** The notes on all runs so far. Notes that quote a metric need the `rows` of the result. */
  notes(rows?: readonly Row[]): readonly FamilyNote[];
}

export function trackFamilyNotes(scenario: Scenario): FamilyNotes {
  const series = new Map<string, RunFindings['series'][number]>();
  const crashed = new Set<string>();
  const collected = new Map<string, unknown[]>();
  const jobs: RunFindings['jobs'][number][] = [];
  let prepared: RunFindings['prepared'] = new Map();
  return {
    collected,
    add({ measures, faults, prepared: own, collected: ofRun }) {
      for (const [name, data] of ofRun) pushTo(collected, name, data);
      prepared = own ?? prepared;
      for (const { group, key, windows } of measures) {
        if (windows === undefined) continue;
        const before = series.get(`${group}.${key}`)?.windows;
        const sums = windows.map(({ count, sum }, i) => ({
          count: count + (before?.[i]?.count ?? 0),
          sum: sum + (before?.[i]?.sum ?? 0),
        }));
        series.set(`${group}.${key}`, { group, key, windows: sums });
      }
      jobs.push(...faults.filter(({ job }) => job !== undefined));
      for (const { kind, nodes } of faults)
        if (kind === 'crash' || kind === 'outage') for (const node of nodes) crashed.add(node.split('/')[0]!);
    },
    notes(rows = []) {
      const found = { rows, series: [...series.values()], crashed, jobs, prepared, collected };
      return [
        ...scenario.families.flatMap(({ notes }) => notes.flatMap((write) => write(scenario, found))),
        ...[...gcWarnings(scenario), ...unreceivedWarnings(scenario)].map((text) => ({ text })),
      ];
    },
  };
}
