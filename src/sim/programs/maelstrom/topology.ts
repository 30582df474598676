/** The neighbours that Maelstrom suggests to each node of a broadcast. */

export const TOPOLOGY_NAMES = ['grid', 'line', 'total', 'tree2', 'tree3', 'tree4'] as const;

export type TopologyName = (typeof TOPOLOGY_NAMES)[number];

/** Returns the indexes of a node's neighbours. Those outside the cluster are dropped afterwards. */
type Neighbours = (index: number, count: number) => readonly number[];

function grid(index: number, count: number): readonly number[] {
  const side = Math.ceil(Math.sqrt(count));
  const column = index % side;
  return [index + side, index - side, column < side - 1 ? index + 1 : -1, column > 0 ? index - 1 : -1];
}

const tree =
  (children: number): Neighbours =>
  (index) => [
    Math.floor((index - 1) / children),
    ...Array.from({ length: children }, (_, child) => children * index + child + 1),
  ];

const TOPOLOGIES: Readonly<Record<TopologyName, Neighbours>> = {
  grid,
  line: (index) => [index - 1, index + 1],
  total: (index, count) => Array.from({ length: count }, (_, other) => (other === index ? -1 : other)),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
};

export const topologyOf = (name: TopologyName, ids: readonly string[]): Record<string, string[]> =>
  Object.fromEntries(
    ids.map((id, index) => [id, TOPOLOGIES[name](index, ids.length).flatMap((other) => ids[other] ?? [])]),
  );
