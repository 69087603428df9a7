/** Makes the file that takes the place of a private one, so that the commands which read it still work. */
import { parseAllDocuments } from 'yaml';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import { isObject } from '../../lib/json.ts';

const placeholder = 'placeholder';
const variable = /^\ufeff?\s*((?:export )?[A-Za-z_][\w.-]*)=(?!=*\s*$)/;

function withoutValues(value: unknown, text = (_key: string) => placeholder, key = ''): unknown {
  if (typeof value === 'string') return text(key);
  if (typeof value === 'number') return 1;
  if (Array.isArray(value)) return value.map((each) => withoutValues(each, text, key));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, withoutValues(each, text, name)]),
  );
}

/** Returns a document without its values. Of manifests, only the names and keys of Secrets and ConfigMaps remain. */
function outlinesOf(document: unknown): unknown[] {
  if (!isObject(document)) return [];
  const { apiVersion, kind, type, metadata, data, stringData, items } = document;
  if (apiVersion === undefined) return [withoutValues(document)];
  if (Array.isArray(items)) return items.flatMap(outlinesOf);
  if ((kind !== 'Secret' && kind !== 'ConfigMap') || !isObject(metadata)) return [];
  const text = (key: string): string => (/(json|dockercfg)$/.test(key) ? '{}' : placeholder);
  return [
    {
      ...{ apiVersion, kind, type },
      metadata: { name: metadata['name'], namespace: metadata['namespace'] },
      data: withoutValues(data, (key) => (kind === 'Secret' ? encodeBase64(text(key)) : text(key))),
      stringData: withoutValues(stringData, text),
    },
  ];
}

function documentsOf(text: string): unknown[] {
  try {
    return parseAllDocuments(text, { uniqueKeys: false, logLevel: 'silent' }).flatMap(
      (document): unknown => (document.errors.length > 0 ? [] : [document.toJS()]),
    );
  } catch {
    // An alias lacks its anchor, or expands too far.
    return [];
  }
}

/** Returns a text with the names of a file's settings, and none of their values. */
export function placeholderCopy(path: string, text: string): string {
  if (/\.(ya?ml|json)$/i.test(path)) {
    const outlines = documentsOf(text).flatMap(outlinesOf);
    return outlines.map((outline) => `${JSON.stringify(outline)}\n`).join('---\n');
  }
  const lines = text.split('\n');
  // A file that holds only a password may have a `=` too.
  const hasVariables = /env|\.properties$/i.test(path.slice(path.lastIndexOf('/') + 1));
  const names = hasVariables ? lines.flatMap((line) => variable.exec(line)?.[1] ?? []) : [];
  return hasVariables ? names.map((name) => `${name}=${placeholder}\n`).join('') : placeholder;
}
