/** How the record of a cell relates to the whole system. Counts stay those of the cell, because they are the evidence. */

export interface Scale {
  /** The whole system has this many times the load. */
  readonly factor: number;
  /** The nodes of the whole system for each node of the cell, in the groups that were divided. */
  readonly nodes: ReadonlyMap<string, number>;
}

export const factorOf = (scale: Scale | undefined): number => scale?.factor ?? 1;

export const nodeRatioOf = (scale: Scale | undefined, group: string): number => scale?.nodes.get(group) ?? 1;

/** A node of this group has this many times the load in the whole system. It is 1 if the group was divided exactly. */
export const thinningOf = (scale: Scale | undefined, group: string): number =>
  factorOf(scale) / nodeRatioOf(scale, group);

/** Whether the counters of a group can be scaled up. They count per node or per request, which is the same only at the true load. */
export const isScalable = (scale: Scale | undefined, group: string): boolean =>
  thinningOf(scale, group) < 1.1;
