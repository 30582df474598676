/** Declares that health checks may fail by chance until they remove a healthy node, so that a verdict can test it. */

import type { Context, Duration, Episode, NodeId } from '../../src/model/index.js';

interface Checker extends Pick<Context<never>, 'episode' | 'groupName'> {
  readonly params: { readonly fall: number; readonly rise: number; readonly checkInterval: Duration };
}

/** A checked node, as the state of a model holds it. */
interface Checked {
  readonly passing: boolean;
}

interface Watch {
  readonly episode: Episode;
  readonly fall: number;
  /** The failed checks that still count. */
  failures: number;
  isForced: boolean;
}

/** An episode holds functions, so it is kept outside the state. */
const watches = new WeakMap<Checked, Watch>();

/**
 * @param isChecked whether the node still gets checks
 * @param forgetAfter the passed checks after which earlier failures are forgotten
 */
export function watchChecks(
  checked: Checked,
  node: NodeId,
  ctx: Checker,
  isChecked: () => boolean,
  forgetAfter = 1,
): void {
  if (watches.has(checked)) return;
  const { fall, rise, checkInterval } = ctx.params;
  const episode = ctx.episode({
    name: `removal of a node of ${ctx.groupName(node)} by health checks`,
    threshold: {
      trip:
        forgetAfter > 1
          ? { kind: 'chain', count: fall, within: forgetAfter * checkInterval }
          : { kind: 'in a row', count: fall },
      lasts: rise * checkInterval,
    },
    // The time until the node returns is no timer of the file.
    timer: 0,
    force() {
      watch.isForced = checked.passing && isChecked();
      return watch.isForced;
    },
  });
  const watch: Watch = { episode, fall, failures: 0, isForced: false };
  watches.set(checked, watch);
}

/**
 * Records a check of a node that has been passing. Returns whether it removes the node, as the next check after a forced episode does.
 *
 * @param failures the failed checks that count after this one
 */
export function isRemovedBy(checked: Checked, isOk: boolean, failures: number): boolean {
  const watch = watches.get(checked)!;
  const { episode, fall, isForced } = watch;
  const isRemoved = isForced || failures >= fall;
  episode.attempted(isOk);
  if (!isOk) watch.failures++;
  if (isRemoved) episode.occurred();
  if (isRemoved || failures === 0) {
    if (watch.failures > 0) episode.peaked(Math.max(0, fall - watch.failures));
    watch.failures = 0;
    watch.isForced = false;
  }
  return isRemoved;
}
