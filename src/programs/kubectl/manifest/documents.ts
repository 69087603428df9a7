/**
 * Splits a YAML stream into documents. Follows apimachinery pkg/util/yaml/decoder.go (YAMLReader).
 */
import { YamlError } from '../../../lib/yaml/index.ts';

/**
 * Yields the documents of a text. Throws at an invalid separator, without yielding the document
 * that the separator would have ended.
 */
export function* splitDocuments(text: string): Generator<string, void> {
  let document = '';
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  for (const ended of lines) {
    const line = ended.endsWith('\r') ? ended.slice(0, -1) : ended;
    if (line.startsWith('---')) {
      const rest = line.slice(3).trim();
      if (rest !== '' && !rest.startsWith('#')) {
        throw new YamlError(`invalid Yaml document separator: ${rest}`);
      }
      if (document !== '') {
        yield document;
        document = '';
        continue;
      }
    }
    document += `${line}\n`;
  }
  if (document !== '') yield document;
}
