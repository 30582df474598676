/**
 * Estimates the long-run load of the busiest node of a group.
 *
 * The highest load of a run is too high on average, because chance helps a node to the top (the winner's curse).
 * Cross-validation is too low on average: it measures each part of the run at the node that is the busiest in the other
 * parts, which may be the wrong one. The true value lies between them, and they meet as runs get longer.
 *
 * The estimate is the geometric mean of their excesses over the group's mean, which is nearly unbiased for normally distributed
 * loads. Cross-validation reads few nodes, so it is noisy. Until it is significant, the highest load is instead shrunk towards
 * the mean, as far as the variance of all nodes is due to chance.
 *
 * Source: van Hasselt, "Estimating the maximum expected value: an analysis of (nested) cross validation and the maximum
 * sample average", arXiv:1302.7175 (2013).
 */

import { sumOf } from '../../kernel/collect.js';
import { exp } from '../../kernel/math.js';

/** The loads of the nodes in one run, in any unit. `validated` is at most `highest`. */
export interface NodeLoads {
  readonly nodes: number;
  readonly mean: number;
  readonly highest: number;
  readonly validated: number;
  /** The variance of the loads, and the part of it that chance explains. */
  readonly variance: number;
  readonly noise: number;
}

export interface Loaded {
  /** One entry for each run. It is empty for a single node, and if the nodes cannot be compared. */
  loads: readonly NodeLoads[];
  /** Set if the scenario gives each node the same share of the work, so that only chance should tell them apart. */
  isEven?: true;
  /** Set if each node takes the work of its own partitions, so that a difference needs no proof. */
  isPartitioned?: true;
  /** Set if a job outlasts much of a piece. Chance then carries over from one fold to the next, and looks like a lasting difference. */
  isCoarse?: true;
  /** In a cell, the factor from the load of these nodes to their true load. Utilisations are read at the true load. */
  thinning?: number;
}

/** A period is cut into this many pieces. The first and the last form a fold, and so on, so that a failover is in all folds. */
export const PIECES = 8;
const FOLDS = PIECES / 2;

/** Whether a piece of this period is shorter than as many jobs as there are pieces. */
export const hasCoarsePieces = (period: number, job: number): boolean => period < PIECES * PIECES * job;

/** The standard errors by which all runs together must show a difference between the nodes. */
const ERRORS_MIN = 3;
/** Against the expectation of an even load, and with coarse pieces, the difference must be this many standard deviations of a single run. */
const DEVIATIONS_MIN = 6;
/** Loads without any noise still differ by the phase of their last job. */
const ROUNDING = 0.001;

/** @param nodes the load of each node in the same consecutive steps of time */
export function nodeLoadsOf(nodes: readonly ArrayLike<number>[]): NodeLoads {
  const folds = nodes.map(foldsOf);
  const totals = folds.map((own) => sumOf(own));
  const all = sumOf(totals);
  const mean = all / nodes.length;
  const highest = totals.reduce((a, b) => Math.max(a, b), 0);
  let validated = 0;
  let squares = 0;
  let used = 0;
  for (let fold = 0; fold < FOLDS; fold++) {
    const share = sumOf(folds, (own) => own[fold]!) / all;
    if (!(share > 0)) continue;
    used += 1;
    const elsewhere = (node: number) => totals[node]! - folds[node]![fold]!;
    let chosen = 0;
    for (const [node, own] of folds.entries()) {
      if (elsewhere(node) > elsewhere(chosen)) chosen = node;
      const residual = own[fold]! - share * totals[node]!;
      squares += residual * residual;
    }
    validated += folds[chosen]![fold]!;
  }
  const variance = sumOf(totals, (total) => (total - mean) * (total - mean)) / nodes.length;
  const common = { nodes: nodes.length, mean, highest, variance };
  // Work that is done in a single step is no sample of a longer time.
  if (used < 2) return { ...common, validated: highest, noise: 0 };
  const noise = (squares * used) / (used - 1) / nodes.length;
  return { ...common, validated: Math.min(highest, validated), noise };
}

function foldsOf(steps: ArrayLike<number>): number[] {
  const folds = Array<number>(FOLDS).fill(0);
  for (let i = 0; i < steps.length; i++) {
    const piece = Math.floor((PIECES * i) / steps.length);
    folds[Math.min(piece, PIECES - 1 - piece)]! += steps[i]!;
  }
  return folds;
}

/** The load of the busiest node, summed over the runs. It is 0 unless they show that it exceeds the mean. */
export function busiestLoadOf({ loads, isEven, isPartitioned, isCoarse }: Loaded): number {
  const isDoubted = isEven || isCoarse;
  const mean = sumOf(loads, (each) => each.mean);
  const least = sumOf(loads, (each) => each.validated) - mean;
  const most = sumOf(loads, (each) => each.highest) - mean;
  const noise = sumOf(loads, (each) => each.noise);
  const byChance = Math.sqrt(noise) * (isDoubted ? DEVIATIONS_MIN * Math.sqrt(loads.length) : ERRORS_MIN);
  const shrunk = isDoubted ? 0 : most * Math.sqrt(lastingShareOf(loads, noise));
  const excess = least > (isPartitioned ? 0 : byChance) ? Math.sqrt(least * most) : shrunk;
  return excess > ROUNDING * mean ? mean + excess : 0;
}

/** The share of the variance between the nodes that chance does not explain, or 0 unless an F-test shows that there is one. */
function lastingShareOf(loads: readonly NodeLoads[], noise: number): number {
  const variance = sumOf(loads, (each) => each.variance);
  const freedom = sumOf(loads, (each) => each.nodes - 1);
  const errorOfLog = Math.sqrt(2 / freedom + 2 / (freedom * (FOLDS - 1)));
  return variance > noise * exp(ERRORS_MIN * errorOfLog) ? 1 - noise / variance : 0;
}

/** Whether the mean of the nodes is also the load of the busiest. */
export const isKnownEven = (loaded: Loaded): boolean =>
  loaded.loads.length === 0 || (loaded.isEven === true && busiestLoadOf(loaded) === 0);

export function mergeLoads(target: Loaded, source: Loaded): void {
  if (source.loads.length > 0) target.loads = [...target.loads, ...source.loads];
  if (source.isEven) target.isEven = true;
  if (source.thinning) target.thinning = source.thinning;
  if (source.isCoarse) target.isCoarse = true;
  if (source.isPartitioned) target.isPartitioned = true;
}
