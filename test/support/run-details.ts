/** Runs a synchronous property of fast-check, and returns what happened instead of throwing. */
import * as fc from 'fast-check';
import { invariant } from '../../src/kernel/invariant.js';

/**
 * `fc.assert` returns a promise, but has already finished if the predicate and the plugins are synchronous. Callers therefore
 * have no `await` to forget. The documentation does not promise this, so it is checked here.
 */
export function runDetailsOf<Values>(
  property: fc.Property<Values>,
  parameters: Omit<fc.Parameters<Values>, 'plugins'> = {},
): fc.RunDetails<Values> {
  const found: fc.RunDetails<Values>[] = [];
  const keep = () => ({ onAllRunsComplete: (details: fc.RunDetails<Values>) => void found.push(details) });
  // The default plugins throw if the property fails.
  void fc.assert(property, { ...parameters, plugins: [keep], noDefaultPlugins: true, noGlobalPlugins: true });
  invariant(found[0] !== undefined, 'fast-check runs a synchronous property to its end');
  return found[0];
}
