/** Compares two descriptions of modules that `code/shapes.mjs` has made. */

interface Shape {
  readonly type: string;
  readonly id?: number;
  readonly prototype?: number;
  readonly chain?: readonly number[];
  readonly instanceChain?: readonly number[];
  /** Whether the `constructor` of its instances is this export. */
  readonly isConstructor?: boolean;
  /** The names of the properties that it inherits. */
  readonly inherited?: readonly string[];
  readonly methods?: Readonly<Record<string, string>>;
}

export type Shapes = Readonly<Record<string, Shape>>;

/** `stub` ends the run when it is called, `missing` is undefined, and `extra` is undefined in Node. */
export type Difference = readonly [path: string, kind: 'stub' | 'missing' | 'extra' | (string & {})];

export function differencesOf(ours: Shapes, nodes: Shapes): readonly Difference[] {
  const common = Object.keys(nodes).filter((path) => nodes[path]!.type === ours[path]?.type);
  const describeOurs = describer(ours, common);
  const describeNodes = describer(nodes, common);
  const ofExports = Object.keys({ ...nodes, ...ours }).flatMap((path): Difference[] => {
    const our = ours[path];
    const node = nodes[path];
    if (common.includes(path)) {
      const a = describeOurs(path);
      const b = describeNodes(path);
      return a === b ? [] : [[path, `${a}, but in Node ${b}`]];
    }
    const [, owner = '', name = ''] = /^(.*)\.(.*)$/.exec(path) ?? [];
    if (owner !== '' && !common.includes(owner)) return [];
    // One side may inherit what the other has as its own property.
    const lacking = our === undefined ? ours : node === undefined ? nodes : undefined;
    if (lacking?.[owner]?.inherited?.includes(name)) return [];
    if (our === undefined || node === undefined) return [[path, our === undefined ? 'missing' : 'extra']];
    const isStub = our.type === 'stub' && node.type === 'function';
    return [[path, isStub ? 'stub' : `${our.type}, but in Node ${node.type}`]];
  });
  return [...ofExports, ...differencesOfMethods(ours, nodes, common)];
}

/**
 * Describes what `===` and `instanceof` reveal about an export. An object is named by the first path that leads to it.
 * Prototypes that no export leads to are left out, because no program can name them.
 */
function describer(shapes: Shapes, paths: readonly string[]) {
  const names = new Map<number | undefined, string>();
  for (const path of paths.toReversed()) {
    names.set(shapes[path]!.id, path);
    names.set(shapes[path]!.prototype, `${path}.prototype`);
  }
  const named = (chain: readonly number[] = []) => chain.flatMap((id) => names.get(id) ?? []).join(' < ');
  return (path: string): string => {
    const { id, type, chain, instanceChain, isConstructor } = shapes[path]!;
    const hasIdentity = id !== undefined && (type === 'object' || /(^[^.]*|\.[A-Z]\w*)$/.test(path));
    const isForeign = instanceChain !== undefined && !isConstructor;
    const instances = `[${named(instanceChain)}]${isForeign ? ' with another constructor' : ''}`;
    if (!hasIdentity) return type;
    return `${names.get(id)} [${named(chain)}]${type === 'function' ? ` ${instances}` : ''}`;
  };
}

/** A method is reported once, for the class that defines it in Node, unless a subclass alone lacks it. */
function differencesOfMethods(ours: Shapes, nodes: Shapes, paths: readonly string[]): Difference[] {
  const kindOf = (path: string, name: string) => ours[path]!.methods?.[name] ?? 'missing';
  return paths.flatMap((path) => {
    const { id, type, prototype, chain = [], instanceChain = [], methods = {} } = nodes[path]!;
    if (path !== paths.find((each) => nodes[each]!.id === id)) return [];
    const inherited = prototype === undefined ? chain : instanceChain;
    const parents = paths.filter((each) => inherited.includes(nodes[each]!.prototype!));
    return Object.keys(methods).flatMap((name): Difference[] => {
      const kind = kindOf(path, name);
      const isExport = type === 'object' && `${path}.${name}` in nodes;
      const isInherited = parents.some((each) => nodes[each]!.methods![name] && kindOf(each, name) === kind);
      return kind === 'function' || isExport || isInherited ? [] : [[`${path}#${name}`, kind]];
    });
  });
}
