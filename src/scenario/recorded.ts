/** Recognises the scenario files that a hunt has written. */

import { mapValues, type Node } from '../language/document.js';

/** Finds the digest in a scenario file, and the version that wrote it. */
export const DIGEST_LINE = /^# digest ([0-9a-f]{16})\b(?: with foretell ([\w.+-]+))?/m;

/** The releases that ignored a `tolerance` in the `behavior` of an autoscaler, and whose `empirical` interpolated. */
const READ_OTHERWISE = /^0\.[0-5]\./;

/** The releases whose network had other retransmissions, and lost nothing that was in flight. */
const HAS_FORMER_NETWORK = /^0\.[0-5]\./;

/** Whether the text is a replay file that needs the network of an earlier release; see `sim/world/network-behaviour.ts`. */
export function needsFormerNetwork(text: string): boolean {
  const [digestLine, , version] = DIGEST_LINE.exec(text) ?? [];
  return digestLine !== undefined && (version === undefined || HAS_FORMER_NETWORK.test(version));
}

/** Rewrites what the release that recorded the text read otherwise, so that a replay gives the recorded run. */
export function asRecorded(root: Node, text: string): Node {
  const version = DIGEST_LINE.exec(text)?.[2];
  return version !== undefined && READ_OTHERWISE.test(version)
    ? interpolating(withoutTolerance(root, ''))
    : root;
}

function interpolating(node: Node): Node {
  if (node.kind === 'map') return mapValues(node, interpolating);
  if (node.kind === 'list') return { ...node, items: node.items.map(interpolating) };
  const text = node.text.replace(/\bempirical\([^()]*(?=\))/g, '$&, interpolate=true');
  return text === node.text ? node : { ...node, value: text, text, exact: false };
}

function withoutTolerance(node: Node, parent: string): Node {
  if (node.kind !== 'map') return node;
  const isDirection = parent === 'scaleUp' || parent === 'scaleDown';
  const entries = node.entries
    .filter(({ key }) => !isDirection || key !== 'tolerance')
    .map((entry) => ({ ...entry, value: withoutTolerance(entry.value, entry.key) }));
  return { ...node, entries };
}
