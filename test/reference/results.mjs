/** The reference page of the JSON that commands print: the outer fields of the result definitions in the schema. */
import { anchorOf, code, firstSentence, plain, table } from './markdown.mjs';
import { PARTS, schema } from './schema.mjs';

const RESULTS = Object.entries(schema.$defs).filter(
  ([name]) => !(name in PARTS || name.startsWith('params.')),
);

/** The results that scripts read most, with the fields whose own fields are described too. Other results only name their fields. */
const DESCRIBED = {
  result: ['expectations', 'expectations[].metric', 'advice'],
  sizing: [],
  capacity: ['load'],
  hunt: [],
};

export function resultsPage() {
  return [
    '# JSON results',
    'With `--json`, a command prints its result as JSON. This page describes the fields that scripts read most. In a field name, `[]` stands for each element of an array.',
    '`npx foretell schema` prints a JSON Schema with the type and the description of every field, at any depth. Each heading below names a definition under its `$defs`. Nested objects have definitions of their own, such as `result.rows`.',
    ...RESULTS.flatMap(([name, definition]) => [
      `## ${name}`,
      plain(definition.description),
      name in DESCRIBED
        ? table(['Field', 'Type', 'Description'], rowsOf(definition, '', DESCRIBED[name]))
        : namesOf(definition),
    ]),
  ];
}

const alternativesOf = (type) => (type.anyOf ?? type.oneOf)?.flatMap(alternativesOf) ?? [type];

/** Names the kinds of a tagged union, or else the fields of each form. */
function namesOf(definition) {
  const forms = alternativesOf(definition).map((form) => form.items ?? form);
  const kinds = forms.map(({ properties }) => properties?.kind?.const);
  if (forms.length > 1 && !kinds.includes(undefined))
    return `Values of \`kind\`: ${kinds.map(code).join(', ')}.`;
  return forms
    .filter(({ properties }) => properties !== undefined)
    .map(({ properties }) => `Fields: ${Object.keys(properties).map(code).join(', ')}.`)
    .join('\n\n');
}

function typeText(type) {
  const texts = alternativesOf(type).map((each) => {
    const name = each.$ref?.replace('#/$defs/', '');
    if (name !== undefined) return name in schema.$defs ? `[${name}](#${anchorOf(name)})` : 'any';
    if (each.const !== undefined) return code(each.const);
    if (each.enum !== undefined) return each.enum.map(code).join(', ');
    if (each.items) return `array of ${typeText(each.items)}`;
    return [each.type ?? 'any'].flat().join(' or ');
  });
  return [...new Set(texts)].join(' or ');
}

/** One row for each field of an object, and for each field of those that are listed in `opened`. */
function rowsOf(type, path, opened) {
  return alternativesOf(type).flatMap(({ items, properties = {}, required = [] }) => {
    if (items) return rowsOf(items, `${path}[]`, opened);
    return Object.entries(properties).flatMap(([key, field]) => {
      const name = path === '' ? key : `${path}.${key}`;
      const kind = typeText(field) + (required.includes(key) ? '' : ', optional');
      const row = [code(name), kind, plain(firstSentence(field.description))];
      return [row, ...(opened.includes(name) ? rowsOf(field, name, opened) : [])];
    });
  });
}
