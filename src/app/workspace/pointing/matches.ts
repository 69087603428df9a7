/** Decides which words, lines and shapes are highlighted while one of them is pointed at. */
import { isLabelKey, labelKey } from '../../../scene/highlight.ts';
import type { Field, Referent } from '../../state/referent.ts';

export function matches(pointed: Referent, other: Referent): boolean {
  if (pointed.key !== undefined && other.key !== undefined) {
    const keys = keysIn(other.key);
    if (keysIn(pointed.key).some((key) => keys.includes(key))) return true;
  }
  return (
    isCalled(pointed, other) ||
    isCalled(other, pointed) ||
    fieldsOf(pointed).some((outer) => fieldsOf(other).some((inner) => covers(outer, inner))) ||
    (pointed.numbers ?? []).some((number) => other.numbers?.includes(number))
  );
}

/** A selector's key stands for each of its labels. */
const keysIn = (key: string): string[] =>
  isLabelKey(key) ? key.slice(labelKey('').length).split(',').map(labelKey) : [key];

const differ = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && b !== undefined && a !== b;

function isCalled({ names = [], key, kind }: Referent, text: Referent): boolean {
  if (text.word === undefined || differ(key, text.key) || differ(kind, text.kind)) return false;
  const word = text.word.toLowerCase();
  // `nginx` means `nginx:1.27` too, and `80` means `10.96.0.7:80`.
  return names.some((name) =>
    [name, ...name.split(':')].some((each) => each.toLowerCase() === word),
  );
}

/** A word that names no object may name a field. */
function fieldsOf({ fields, word, key }: Referent): readonly Field[] {
  if (fields !== undefined) return fields;
  return word !== undefined && key === undefined && /^[a-z]/.test(word) ? [{ path: word }] : [];
}

const withoutIndexes = (path: string): string =>
  `.${path.toLowerCase()}.`.replaceAll(/\.\d+(?=\.)/g, '');

/** Whether `inner` is the field `outer`, or lies in it. */
function covers(outer: Field, inner: Field): boolean {
  if (outer.owner !== undefined && inner.owner !== undefined)
    return outer.owner === inner.owner && `${inner.path}.`.startsWith(`${outer.path}.`);
  const [around, within] = [withoutIndexes(outer.path), withoutIndexes(inner.path)];
  return (
    (outer.owner === undefined && within.includes(around)) ||
    (inner.owner === undefined && around.endsWith(within))
  );
}
