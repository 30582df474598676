/** Editor completions from the JSON Schema. The text may be incomplete, so it is scanned rather than parsed. */

/** The part of JSON Schema that `json-schema.ts` writes. */
export interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly title?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly examples?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly { readonly if?: Schema; readonly then?: Schema }[];
}

export interface Hint {
  /** A key with its colon, or a value. */
  readonly text: string;
  readonly about: string;
}

/** Returns the keys or values that the user could type at this offset. */
export function hintsAt(root: Schema, text: string, offset: number): readonly Hint[] {
  const before = text.slice(0, offset);
  const path = pathAt(before);
  const model = modelOf(text, path[1]);
  const referenced = ({ $ref = '' }: Schema) => root.$defs?.[$ref.split('/').at(-1)!];
  const forms = (schema: Schema | boolean | undefined): readonly Schema[] => {
    if (typeof schema !== 'object') return [];
    const { items, anyOf = [], allOf = [] } = schema;
    const chosen = allOf.find((each) => each.if?.properties?.model?.enum?.includes(model))?.then;
    return [schema, ...[referenced(schema), items, chosen, ...anyOf].flatMap(forms)];
  };
  const here = path.reduce(
    (schemas, key) => schemas.flatMap((each) => forms(each.properties?.[key] ?? each.additionalProperties)),
    forms(root),
  );
  const keys = here
    .flatMap(({ properties = {} }) => Object.entries(properties))
    .map(([key, schema]) => {
      const about = forms(schema).find(({ description }) => description)?.description ?? '';
      const byDefault = schema.default ?? referenced(schema)?.default;
      return {
        text: `${key}: `,
        about: isSingle(byDefault) ? `${about}\nDefault: ${byDefault}` : about,
      };
    });
  const values = here.flatMap((schema) =>
    [schema.const, ...(schema.enum ?? []), ...(schema.examples ?? [])]
      .filter(isSingle)
      .map((value) => ({ text: String(value), about: schema.description ?? '' })),
  );
  const all = /: +$/.test(before) ? values : [...keys, ...values];
  return all.filter((hint, i) => all.findIndex((other) => other.text === hint.text) === i);
}

const isSingle = (value: unknown): boolean => value !== undefined && typeof value !== 'object';

/** Matches a comment, an argument list, indentation with list dashes, a key, or punctuation. */
const TOKEN = /#.*|\([^()\n]*\)|\n[ -]*(?![ #\n-])|[\w-]+:(?=\s)|[{}[\],]/g;

/** The path of keys at the end of this text. List indices are not included. */
function pathAt(text: string): readonly string[] {
  let blocks: { readonly key: string; readonly indent: number }[] = [];
  /** The current key inside each open bracket. */
  const brackets: string[] = [];
  let indent = 0;
  for (const [token] of `\n${text}`.matchAll(TOKEN)) {
    if (token[0] === '#' || token[0] === '(') continue;
    if (token[0] === '\n') {
      indent = token.length;
      if (brackets.length === 0) blocks = blocks.filter((block) => block.indent < indent);
    } else if ('{['.includes(token)) brackets.push('');
    else if ('}]'.includes(token)) brackets.pop();
    else if (brackets.length > 0) brackets[brackets.length - 1] = token.slice(0, -1);
    else if (token !== ',') blocks.push({ key: token.slice(0, -1), indent });
  }
  return [...blocks.map(({ key }) => key), ...brackets.filter((key) => key !== '')];
}

const modelOf = (text: string, group: string | undefined): string | undefined =>
  [...text.matchAll(/\bmodel: +["']?([\w/-]+)/g)].find(
    ({ index }) => pathAt(text.slice(0, index))[1] === group,
  )?.[1];
