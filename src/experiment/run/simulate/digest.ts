/**
 * The digest of a run: its client operations, the bytes that its programs sent, and the totals of its record.
 *
 * It covers neither the kernel's events nor anything that depends on the grid, the warm-up or an observer.
 */
import { CONNECTIONS_SERIES } from '../../../sim/sessions/spec.js';
import type { World } from '../../../sim/world/world.js';

/** Call it before a reading adds the work in progress to the record. The run can go on afterwards. */
export function digestOfRun({ kernel, measures, network, nodes, recorder, series: points }: World): string {
  const digest = kernel.digest.copy();
  // An idle node changes no total, but a search must not conclude that the number of nodes has no effect.
  digest.word(nodes.length);
  digest.word(network.sent | 0);
  digest.word(recorder.checksum());
  digest.word(measures.checksum);
  for (const { node, series, at, value } of points) {
    // An expectation can turn the sampling of connections on.
    if (series === CONNECTIONS_SERIES) continue;
    digest.name(node);
    digest.name(series);
    digest.word(at | 0);
    digest.value(value);
  }
  return digest.hex();
}
