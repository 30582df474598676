/** The trial in which a design stayed down. The scenario's own run is healthy, so it cannot show that failure. */
export interface CollapseCourse {
  /** Such as `a spike to twice the load for 60 s`. */
  readonly trigger: string;
  readonly from_s: number;
  readonly step_s: number;
  /** The operations of all clients that ended in each time window, and those of them that succeeded, per second. */
  readonly windows: readonly {
    readonly time_s: number;
    readonly ended: number;
    readonly succeeded: number;
  }[];
}
