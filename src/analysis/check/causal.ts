/**
 * Causal consistency: each result must be explained by the operations in its causal past.
 *
 * The causal order combines the order within sessions with which reads saw which writes (M. Ahamad et al., "Causal
 * memory", 1995). A history is causally consistent if, for each result, the operations in its past have an order that
 * respects causality and explains the result: CC of A. Bouajjani, C. Enea, R. Guerraoui and J. Hamza, "On verifying
 * causal consistency", POPL 2017. It is the weakest of the three models there, so its violations violate the others too
 * (causal memory and causal convergence). Real time does not matter.
 *
 * The check is exact for registers (read, write, cas) and lists (append, read) whose written values are unique. It
 * ignores other operations, which can hide a violation but never causes a false one. An operation with an unknown
 * outcome took effect if a read saw its value.
 *
 * Time and memory are O(operations × sessions). If the memory limit is exceeded, the result is `inconclusive`.
 */
import type { Operation } from '../history/history.js';
import { type Causes, explainFinding } from './causes/explain.js';
import type { Finding, NotFound } from './causes/finding.js';
import { findInLists, listResponsesOf } from './causes/lists.js';
import { findInRegisters, registersOf } from './causes/registers.js';
import { type GuaranteeOptions, type SessionResult, undecided, violated } from './guarantee.js';
import { NONE, overlapping, readHistory, type SessionHistory } from './sessions/history.js';

/** Checks operations, which must be sorted by invocation. */
export function checkCausal(operations: readonly Operation[], options: GuaranteeOptions): SessionResult {
  const { object, of = () => true } = options;
  const isList = object === 'list-append';
  const history = readHistory(operations, options);
  if (history.overlap !== undefined) return undecided(overlapping(history, history.overlap));
  const isChecked = (i: number) => of(operations[i]!);
  const { checked, found, causes } = isList
    ? evaluateLists(history, isChecked)
    : evaluateRegisters(history, isChecked, object);
  if (found === 'too large')
    return undecided(
      `the history has too many sessions and operations to check the causal order of ${checked} reads. The checker verified only that each read returned a value that was written`,
    );
  if (found === 'nothing') return { verdict: 'pass', checked };
  return violated(checked, explainFinding(causes, found));
}

interface CheckOutcome {
  readonly checked: number;
  readonly found: Finding | NotFound;
  readonly causes: Causes;
}

function evaluateRegisters(
  history: SessionHistory,
  of: (operation: number) => boolean,
  object: string,
): CheckOutcome {
  const registers = registersOf(history);
  const checked = registers.seen.filter(({ read }) => of(read)).length;
  return { checked, found: findInRegisters(registers, of), causes: { ...registers, object } };
}

function evaluateLists(history: SessionHistory, of: (operation: number) => boolean): CheckOutcome {
  const responses = listResponsesOf(history);
  const { length, lists } = responses;
  const prefixReads = length.reduce((count, each, i) => count + (each !== NONE && of(i) ? 1 : 0), 0);
  const checked = prefixReads + lists.divergent.filter(({ operation }) => of(operation)).length;
  const { found, lanes, links } = findInLists(responses, of);
  return { checked, found, causes: { history, object: 'list-append', lanes, links } };
}
