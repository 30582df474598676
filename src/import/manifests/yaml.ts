/** Reads the documents of a YAML file. The messages of the parser are left out, because they may quote a secret. */
import { type Document, parseDocument } from 'yaml';
import { formatCount } from '../../analysis/format.js';
import type { Found, Reader } from '../found.js';
import { inMebibytes, LimitError, MANIFEST_VALUES_MAX, YAML_ALIASES_MAX, YAML_BYTES_MAX } from '../limits.js';

/** Passes each valid document to `keep`, with the number of its first line. */
export function yamlReader(
  file: string,
  { problems }: Found,
  keep: (value: unknown, line: number) => void,
): Reader<string> {
  let text = '';
  let lines = 0;
  let firstLine = 1;
  const end = (): void => {
    const source = text;
    const line = firstLine;
    text = '';
    firstLine = lines + 1;
    const document = parseDocument(source, { merge: true, prettyErrors: false, logLevel: 'silent' });
    const fault = faultOf(source, document);
    if (fault === undefined) keep(contentOf(document), line);
    else {
      const above = source.slice(0, fault.offset).trimEnd().split('\n').length - 1;
      problems.push({ file, line: line + above, reason: fault.reason });
    }
  };
  return {
    add(line) {
      lines++;
      if (/^---(\s|$)/.test(line)) return end();
      text += `${line}\n`;
      if (text.length > YAML_BYTES_MAX)
        throw new LimitError(
          `a YAML document is larger than ${inMebibytes(YAML_BYTES_MAX)}; split it, or export it as JSON`,
        );
    },
    end,
  };
}

function faultOf(source: string, { errors }: Document): { offset: number; reason: string } | undefined {
  const template = /^[^#"'\n]*\{\{/m.exec(source);
  if (template !== null && /\{\{[^{}\n]*(\.Values|\.Release|\binclude)\b/.test(source))
    return {
      offset: template.index + template[0].length,
      reason: 'this is a Helm template; import the output of helm template',
    };
  return errors[0] && { offset: errors[0].pos[0] + 1, reason: 'the YAML is invalid' };
}

function contentOf(document: Document): unknown {
  try {
    return document.toJS({ maxAliasCount: YAML_ALIASES_MAX });
  } catch {
    throw new Error(
      `an alias of the YAML has no anchor before it, or an anchor is used more than ${formatCount(YAML_ALIASES_MAX)} times`,
    );
  }
}

/** Kubernetes and Compose treat null as an absent value. The copy has every alias expanded. */
export function withoutNulls(object: object): unknown {
  let values = 0;
  const text = JSON.stringify(object, (_, value: unknown) => {
    if (++values > MANIFEST_VALUES_MAX)
      throw new LimitError(`an object has more than ${formatCount(MANIFEST_VALUES_MAX)} values`);
    return value ?? undefined;
  });
  return JSON.parse(text);
}
