/** Prints a document as standard YAML that reads back as the same values. Comments and anchors are not kept. */
import { Document, isScalar, type Scalar, type ScalarTag, visit } from 'yaml';
import type { Node } from './document.js';

/** A number, a flag or null, as it was written. The seeds 007 and 7 differ, and so do the versions 1.10 and 1.1. */
class Verbatim {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  toString(): string {
    return this.text;
  }
}

const VERBATIM: ScalarTag = {
  tag: '!verbatim',
  default: true,
  identify: (value) => value instanceof Verbatim,
  resolve: (text) => text,
  stringify: ({ value }) => (value as Verbatim).text,
};

/** A list of words and numbers takes one line if their texts together are at most this long. */
const FLOW_LENGTH_MAX = 40;

export function printDocument(root: Node): string {
  const document = new Document(contentOf(root), { customTags: [VERBATIM], aliasDuplicateObjects: false });
  const isShort = (items: readonly unknown[]) =>
    items.every((item) => isScalar(item) && /^[\w./%-]+$/.test(String(item.value))) &&
    items.map((item) => String((item as Scalar).value)).join('').length <= FLOW_LENGTH_MAX;
  visit(document, {
    Seq(_, list) {
      list.flow = isShort(list.items);
    },
  });
  return document.toString({ lineWidth: 0 });
}

function contentOf(node: Node): unknown {
  if (node.kind === 'list') return node.items.map(contentOf);
  if (node.kind === 'map') return new Map(node.entries.map(({ key, value }) => [key, contentOf(value)]));
  return typeof node.value === 'string' ? node.value : new Verbatim(node.text);
}
