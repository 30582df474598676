/** What a station and its parts need from the world. */
import type { SeriesRecorder } from '../../../analysis/record/recorder.js';
import type { Kernel } from '../../../kernel/kernel.js';
import type { Stream } from '../../../kernel/random.js';
import type { Node } from '../node.js';
import type { Observer } from '../observer.js';
import type { JobCompletion } from './job.js';

export interface StationPort {
  readonly kernel: Kernel;
  readonly recorder: SeriesRecorder;
  readonly spans?: Observer | undefined;
  /**
   * The number of the handler for the resource's events. An event with a job, a node and its incarnation calls
   * `onEvent`, unless the node has crashed. An event with only a node and the resource's number calls `onTimer`.
   */
  readonly event: number;
  /** Delivers a job's completion now. */
  readonly done: (node: Node, done: JobCompletion) => void;
  /** Delivers a notification in a separate event, after the current one. */
  readonly notify: (node: Node, done: JobCompletion) => void;
  /** Called when a station needs memory for one more job than it has ever had. */
  readonly onNewJob: () => void;
  readonly stream: (purpose: string) => Stream;
  /** Runs the model's code in the context of the node. */
  readonly asNode: <T>(node: Node, run: () => T) => T;
}
