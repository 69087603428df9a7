/** Parses the key `rows` of a subject with `show: compare`. */
import { type ComparedValue, placeWords, valueWords } from '../subject/forms/compare.ts';
import type { YamlPart } from './yaml-part.ts';

const textKeys = ['field', 'file', 'env', 'cel', 'container', 'match', 'label'] as const;
const maxValues = 4;

/** @param targets the subject's `of`. A row's nth value belongs to the nth target, or else to the last. */
export function readRows(
  part: YamlPart,
  targets: readonly string[],
  readTarget: (part: YamlPart) => string,
): ComparedValue[][] {
  return part.items().map((row) => {
    const values = row.items();
    if (row.isList() && (values.length === 0 || values.length > maxValues))
      row.report(`a row has 1 to ${maxValues} values`);
    return values.map((value, index) => {
      const of = value.get('of');
      return readValue(value, of ? readTarget(of) : (targets[index] ?? targets.at(-1) ?? ''));
    });
  });
}

function readValue(part: YamlPart, of: string): ComparedValue {
  if (part.isText()) return { of, field: part.text() };
  const parts = part.fields([], [...textKeys, 'of', 'usage', 'as', 'in', 'later']);
  const sources = [parts.file ?? parts.field, parts.env, parts.usage, parts.cel];
  if (sources.filter((source) => source !== undefined).length !== 1)
    part.report('a value needs exactly one of "field", "file", "env", "usage" and "cel"');
  if (parts.cel && !parts.as && !parts.label) part.report('"cel" needs a caption: "as" or "label"');
  try {
    RegExp(parts.match?.text() ?? '');
  } catch {
    parts.match?.report('"match" must be a regular expression');
  }
  return {
    of,
    ...Object.fromEntries(
      textKeys.flatMap((key) => (parts[key] ? [[key, parts[key].text()]] : [])),
    ),
    ...(parts.usage && { usage: parts.usage.oneOf(['cpu', 'memory'] as const) }),
    ...(parts.as && { as: parts.as.oneOf(valueWords, 'word') }),
    ...(parts.in && { in: parts.in.oneOf(placeWords, 'place') }),
    ...(parts.later?.data() === true && { isLater: true }),
  };
}
