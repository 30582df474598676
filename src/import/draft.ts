/** A draft of a scenario file, with comments on its values. */
import {
  Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import type { Json } from '../kernel/json.js';

export type Path = readonly string[];

/** A value with a comment. It may occur anywhere inside a value of the draft. */
export class Commented {
  constructor(
    readonly value: Written,
    readonly comment: string,
  ) {}
}

export type Written = Json | Commented | undefined | readonly Written[] | { readonly [key: string]: Written };

const ORDER = [
  'name',
  'question',
  'duration',
  'warmUp',
  'continue',
  'runs',
  'unknown',
  'nodes',
  'network',
  'clients',
  'expect',
];
const WIDTH = 116;

export class Draft {
  /** The paragraphs of the comment at the top of the file. */
  readonly preface: string[] = [];
  /** The capacities that the measurements do not reveal, by path. Each has the command-line option that sets it. */
  readonly unknown = new Map<
    string,
    { readonly what: string; readonly option: string; readonly atLeast?: number }
  >();
  /** The guesses by path. See {@link guess}. */
  readonly guesses = new Map<string, { readonly path: Path; readonly reason: string }>();
  private readonly document = new Document({});

  /** Sets a value, and creates any missing parent mappings. `comment` replaces the value's previous comment. */
  set(path: Path, value: Written, comment?: string): void {
    this.document.setIn(path, this.nodeOf(comment === undefined ? value : new Commented(value, comment)));
    this.unknown.delete(path.join('.'));
    for (const [key, guess] of this.guesses)
      if (path.every((step, i) => step === guess.path[i])) this.guesses.delete(key);
  }

  /**
   * Records that the value at `path`, or its absence, is a guess. Call it after `set`, because setting the value again
   * withdraws the guess. The import prints `reason`, and so does every later answer until the user replaces the value.
   *
   * @param reason full sentences that name their subject. Several reasons for one path are joined.
   */
  guess(path: Path, reason: string): void {
    const before = this.guesses.get(path.join('.'))?.reason;
    this.guesses.set(path.join('.'), { path, reason: before === undefined ? reason : `${before} ${reason}` });
  }

  /** Records a guess that a measurement contradicts. It comes first, because an answer may have room for only a few. */
  guessFirst(path: Path, reason: string): void {
    this.guess(path, reason);
    for (const [key, other] of [...this.guesses]) {
      if (key === path.join('.')) continue;
      this.guesses.delete(key);
      this.guesses.set(key, other);
    }
  }

  /** Writes lines of comment above a mapping. */
  comment(path: Path, lines: readonly string[]): void {
    const node = this.document.getIn(path, true);
    if (isMap(node)) node.comment = [node.comment ?? [], lines.map((line) => ` ${line}`)].flat().join('\n');
  }

  get(path: Path): Json | undefined {
    const node = this.document.getIn(path, true);
    return isNode(node) ? node.toJS(this.document) : (node as Json | undefined);
  }

  /** The keys of a mapping, such as the names of the node groups for `['nodes']`. */
  keys(path: Path): readonly string[] {
    const node = this.document.getIn(path, true);
    return isMap(node) ? node.items.map(({ key }) => String(key)) : [];
  }

  private nodeOf(value: Written): Node {
    if (value instanceof Commented)
      return Object.assign(this.nodeOf(value.value), { comment: ` ${value.comment}` });
    if (typeof value !== 'object' || value === null) return new Scalar(value);
    const node = Array.isArray(value) ? new YAMLSeq(this.document.schema) : new YAMLMap(this.document.schema);
    for (const [key, part] of Object.entries(value))
      if (node instanceof YAMLSeq) node.add(this.nodeOf(part));
      else if (part !== undefined) node.set(key, this.nodeOf(part));
    return node;
  }

  /** @param omitted the paths of values to leave out, for a trial run */
  text(omitted: readonly Path[] = []): string {
    const document = this.document.clone();
    for (const path of omitted) document.deleteIn(path);
    const unknown = [
      ...Array.from(
        this.unknown,
        ([setting, { what, atLeast }]) =>
          new Commented(atLeast === undefined ? setting : { setting, atLeast }, what),
      ),
      ...Array.from(this.guesses, ([setting, { path, reason }]) => ({
        setting,
        guess: this.get(path),
        reason,
      })),
    ];
    if (unknown.length > 0) document.set('unknown', this.nodeOf(unknown));
    visit(document, {
      Collection(_, node, path) {
        // `path` has two entries for each nesting level. The length test keeps sections and groups out of flow style.
        const isStep = isMap(node) && node.items.length === 1 && isSeq(path.at(-1));
        if (path.length > 5 && !isStep && isShort(node)) node.flow = true;
      },
    });
    visit(document, { Pair: (_, pair) => tidy(pair) });
    const pairs = isMap(document.contents) ? (document.contents.items as Pair<Scalar>[]) : [];
    const rank = ({ key }: Pair<Scalar>) => ORDER.indexOf(String(key.value)) + 1 || ORDER.length + 1;
    pairs.sort((a, b) => rank(a) - rank(b));
    for (const { key, value } of pairs) key.spaceBefore = !isScalar(value);
    document.commentBefore = this.preface.map(wrapped).join('\n \n');
    return document.toString({ lineWidth: 0 });
  }
}

function isShort(collection: Node): boolean {
  let hasComments = false;
  visit(collection, {
    Node(_, node) {
      hasComments ||= node !== collection && Boolean(node.comment);
    },
  });
  return !hasComments && JSON.stringify(collection).length <= 72;
}

/** Moves the comment of a multi-line list or mapping above its key. */
function tidy(pair: Pair): void {
  if (!isNode(pair.key)) pair.key = new Scalar(pair.key);
  const { key, value } = pair as Pair<Node, unknown>;
  if (!(isMap(value) || isSeq(value)) || value.flow || !value.comment) return;
  key.commentBefore = value.comment;
  value.comment = null;
}

const wrapped = (paragraph: string): string =>
  paragraph.replace(new RegExp(`(.{1,${WIDTH}})(?: |$)`, 'g'), ' $1\n').trimEnd();
