/** Reads a parameter of the kind `structured` with the model's own function. */

import type { Json } from '../../../kernel/json.js';
import { entriesIn, type Node, readDocument } from '../../../language/document.js';
import { unknownKeyClass } from '../../../language/keys/classes.js';
import { expandSuffix } from '../../../language/large-number.js';
import { readCpu, readMemory } from '../../../language/pod-quantity.js';
import { expectedQuantity, parseQuantity } from '../../../language/quantity.js';
import {
  isNull,
  join,
  type ParseContext,
  plain,
  quoted,
  received,
  reportEmpty,
} from '../../../language/section.js';
import { didYouMean, oneOf } from '../../../language/suggest.js';
import { FIRST_VERSION } from '../../../model/control-plane.js';
import { enqueues } from '../../../model/extensions.js';
import type { Given, ScopeGroup, StructuredSpec } from '../../../model/structured.js';
import type { Groups } from '../../../sim/declared-groups.js';
import type { ParamSetting } from '../../scenario.js';

interface Reading {
  readonly context: ParseContext;
  readonly groups: Groups;
  readonly param: (name: string) => Node | undefined;
  /** The groups that the value refers to. */
  readonly named: Set<string>;
  readonly operations: Set<string>;
  /** The content of the file that the parameter names, if it names one. */
  file?: Json;
}

/** The position of a value. Errors in an external file are reported where the scenario names that file. */
interface Place {
  readonly at: Node;
  readonly path: string;
  readonly file?: string | undefined;
}

const REPORTED = Symbol('the error has been reported');

export const NO_STRUCTURE: ParamSetting = { written: undefined, value: undefined, groups: [] };

/** Returns `undefined` after an error, which is reported. */
export function readStructured(
  spec: StructuredSpec,
  node: Node,
  path: string,
  given: Pick<Reading, 'context' | 'groups' | 'param'>,
): ParamSetting | undefined {
  const reading: Reading = { ...given, named: new Set(), operations: new Set() };
  try {
    const value = spec.read(new Value(reading, node, { at: node, path }));
    return {
      written: reading.file ?? plain(node),
      value,
      groups: [...reading.named],
      ...(reading.operations.size > 0 && { operations: [...reading.operations] }),
    };
  } catch (error) {
    if (error !== REPORTED) throw error;
    return undefined;
  }
}

class Value implements Given {
  private readonly node: Node | undefined;

  constructor(
    private readonly reading: Reading,
    node: Node | undefined,
    private readonly place: Place,
  ) {
    this.node = node === undefined || isNull(node) ? undefined : node;
  }

  get json(): Json | undefined {
    return this.node && plain(this.node);
  }

  private child(node: Node | undefined, path: string): Value {
    const { at, file } = this.place;
    return new Value(this.reading, node, { at: file === undefined ? (node ?? at) : at, path, file });
  }

  get(key: string): Given {
    return (
      this.fields().find(([name]) => name === key)?.[1] ?? this.child(undefined, join(this.place.path, key))
    );
  }

  fields(known?: readonly string[]) {
    const { node } = this;
    if (node === undefined) return [];
    if (node.kind !== 'map') return this.fail(known ? `a mapping with ${oneOf(known)}` : 'a mapping');
    return node.entries.map(({ key, value }) => {
      const field = this.child(value, join(this.place.path, key));
      if (known?.includes(key) === false)
        field.report(oneOf(known), `unknown key ${quoted(key)}`, didYouMean(key, known));
      if (known && !this.place.file && reportEmpty(this.reading.context, value, field.place.path))
        throw REPORTED;
      return [key, field] as const;
    });
  }

  byKeyClass() {
    const { node, place, reading } = this;
    for (const { key, keyOffset } of entriesIn(node)) {
      const problem = unknownKeyClass(reading.context.keyClasses, key);
      if (problem === undefined) continue;
      reading.context.reportAt(place.file ? place.at.offset : keyOffset, join(place.path, key), problem);
      throw REPORTED;
    }
    return this.fields();
  }

  items(): readonly Given[] {
    const { node, place } = this;
    if (node?.kind !== 'list') return node === undefined ? [] : [this];
    return node.items.map((item, i) => this.child(item, `${place.path}[${i}]`));
  }

  text(): string {
    return this.node?.kind === 'scalar' ? this.node.text : this.fail('a single value');
  }

  choice<const Option extends string>(options: readonly Option[]): Option {
    const found = options.find((option) => option === this.json);
    return found ?? this.fail(oneOf(options), didYouMean(String(this.json), options));
  }

  count(min = 0, max = Infinity): number {
    const count = expandSuffix(this.json);
    const range = max === Infinity ? `of at least ${min}` : `from ${min} to ${max}`;
    const fits = Number.isSafeInteger(count) && Number(count) >= min && Number(count) <= max;
    return fits ? Number(count) : this.fail(`a whole number ${range}`);
  }

  quantity(kind: Parameters<Given['quantity']>[0], max?: number): number {
    if (kind === 'cpu') return this.orFail(readCpu(this.text()));
    if (kind === 'memory') return this.orFail(readMemory(this.text()));
    if (this.node?.kind !== 'scalar') return this.fail(expectedQuantity(kind));
    return this.orFail(parseQuantity(kind, this.node.text, { max }));
  }

  private orFail(read: ReturnType<typeof readCpu | typeof parseQuantity>): number {
    return read.ok ? read.value : this.fail(read.problem.expected, read.problem.hint);
  }

  with(text: string): Given {
    const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : text;
    return new Value(this.reading, { kind: 'scalar', value, text, offset: 0, exact: false }, this.place);
  }

  orFile(): Given {
    if (this.node?.kind !== 'scalar') return this;
    const file = this.node.text;
    const text = this.reading.context.readFile(file);
    if (text === undefined)
      return this.fail('a mapping, or the path of a YAML file', 'the path is relative to the scenario file');
    const read = readDocument(text);
    if (!read.ok) return this.fail('a file with one valid YAML document');
    this.reading.file = plain(read.root);
    return new Value(this.reading, read.root, { ...this.place, file });
  }

  textOrFile(suffix: string, comment: string): string {
    const given = this.text();
    if (!given.endsWith(suffix)) return given;
    const text = this.reading.context.readFile(given);
    if (text === undefined)
      return this.fail('a file that can be read', 'the path is relative to the scenario file');
    this.reading.file = `${text.replace(/\n$/, '')}\n${comment}${given}\n`;
    return this.reading.file;
  }

  group(name: string): ScopeGroup {
    const { groups, named } = this.reading;
    const group = groups.get(name) ?? this.failChoice('a group', name, [...groups.keys()]);
    const { kind, model, memory } = group;
    const resources = group.resources?.() ?? [];
    const { versions = [FIRST_VERSION], initialCount: count = group.count ?? 1 } = group;
    // The referenced group is invalid, and its errors are reported separately.
    if (kind === 'nodes' && model === undefined) throw REPORTED;
    named.add(name);
    const isQueue = enqueues.of(model) === true;
    const isProgram = model?.program !== undefined;
    const params = () => {
      const read = group.params?.();
      if (read === undefined) throw REPORTED;
      return read;
    };
    const declared = { model: model?.name, gauges: group.gauges ?? {}, measures: model?.measures ?? {} };
    return { name, kind, count, resources, versions, params, memory, isQueue, isProgram, ...declared };
  }

  operation(own: readonly string[]): string {
    const known = [...Object.keys(this.reading.context.operations ?? {}), ...own];
    if (!known.includes(this.text())) this.failChoice('an operation', this.text(), known);
    this.reading.operations.add(this.text());
    return this.text();
  }

  param(name: string): Given {
    const node = this.reading.param(name);
    const path = `${this.place.path.slice(0, this.place.path.indexOf('.params.'))}.params.${name}`;
    return new Value(this.reading, node, { at: node ?? this.place.at, path });
  }

  fail(expected: string, hint?: string): never {
    return this.report(expected, this.node === undefined ? 'nothing' : received(this.node), hint);
  }

  failChoice(what: string, word: string, options: readonly string[]): never {
    const expected = options.length === 0 ? `${what}, but there is none` : `${what}: ${oneOf(options)}`;
    return this.report(expected, quoted(word), didYouMean(word, options));
  }

  private report(expected: string, found: string, hint: string | undefined): never {
    const { at, path, file } = this.place;
    this.reading.context.reportAt(at.offset, path, {
      expected,
      received: file ? `${found} in ${file}` : found,
      hint,
    });
    throw REPORTED;
  }
}
