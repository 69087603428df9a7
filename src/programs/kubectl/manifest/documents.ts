/**
 * Splits a YAML stream into documents. The rules are those of apimachinery
 * pkg/util/yaml/decoder.go.
 */
import { YamlError } from '../../../lib/yaml/errors.ts';

const separatorLine = /(?<=^|\n)---[^\n]*\n/g;

/**
 * Yields the documents of a text. Throws at an invalid separator, without yielding the document
 * that the separator would have ended.
 */
export function* splitDocuments(text: string): Generator<string, void> {
  const stream = (text === '' || text.endsWith('\n') ? text : `${text}\n`).replaceAll('\r\n', '\n');
  let start = 0;
  for (const { 0: line, index } of stream.matchAll(separatorLine)) {
    const rest = line.slice(3).trim();
    if (/^[^#]/.test(rest)) throw new YamlError(`invalid Yaml document separator: ${rest}`);
    // A separator on a document's first line is part of that document.
    if (index === start) continue;
    yield stream.slice(start, index);
    start = index + line.length;
  }
  if (start < stream.length) yield stream.slice(start);
}
