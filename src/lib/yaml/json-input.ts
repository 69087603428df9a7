/**
 * Lets the YAML parser stand in for the readers that try JSON first. go-yaml refuses some valid JSON:
 * `\/`, surrogate escapes, some control characters and tabs, long keys, and values in a row.
 */
import { findJsonError } from '../go/json-syntax.ts';

/** YAML needs a `?` before a key that is longer than this, or has its colon on another line. */
const maxSimpleKey = 1_000;

/**
 * Rewrites each JSON value at the start of a text as a YAML document with the same meaning and lines.
 * The rest of the text stays as it is.
 * @param opener the character by which the reader recognizes JSON.
 */
export function jsonAsYaml(text: string, opener = '{'): string {
  let yaml = '';
  let rest = text.replace(/^\ufeff/, '');
  while (rest.trimStart().startsWith(opener)) {
    const value = rest.slice(0, findJsonError(rest).at);
    if (!isJson(value)) break;
    rest = rest.slice(value.length);
    yaml += rewriteValue(value);
    if (!/^($|---|\.\.\.|#)/.test(rest)) yaml += '\n---\n';
  }
  return yaml === '' ? text : yaml + rest;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

const rewriteValue = (json: string): string =>
  json
    .replaceAll('\t', ' ')
    .replaceAll(/("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?/g, (_, literal: string, colon: string = '') => {
      const written = rewriteString(literal) + colon;
      const isComplexKey = colon !== '' && (written.length > maxSimpleKey || /[\r\n]/.test(colon));
      return isComplexKey ? `? ${written}` : written;
    });

/** As in Go, half of a surrogate pair becomes U+FFFD. */
const rewriteString = (literal: string): string =>
  JSON.stringify(
    (JSON.parse(literal) as string).replaceAll(/[\ud800-\udfff]/gu, '\ufffd'),
  ).replaceAll(
    /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
