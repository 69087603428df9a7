/** Checks and converts the arguments of template functions. */
import type { Frame } from './frame.ts';
import { parameterTypeNames } from './function.ts';
import type { Term } from './tree.ts';
import { GoInt, type Value, typeNameOf } from './value.ts';

/** The values that a parameter takes besides those of its own type. */
interface Conversions {
  /** The constants that fit, and their name in errors. */
  readonly constants?: { readonly name: string; readonly fits: (value: Value) => boolean };
  /** Returns the value that nil stands for. */
  readonly empty?: () => Value;
  /** The end of the name of another type that fits. */
  readonly alias?: string;
}

/** The conversions for the letters of a signature. */
const conversions: Readonly<Record<string, Conversions>> = {
  s: { constants: { name: 'string', fits: (value) => typeof value === 'string' } },
  i: { constants: { name: 'integer', fits: Number.isInteger } },
  f: { constants: { name: 'float', fits: Number.isFinite } },
  b: { constants: { name: 'bool', fits: (value) => typeof value === 'boolean' } },
  // Helm's values are a named map.
  m: { empty: () => ({}), alias: '.Values' },
  l: { empty: () => [] },
};

/**
 * Returns the value that a function receives for a parameter. Throws a TemplateError.
 * @param term the term that the argument starts with, unless it is piped.
 */
export function toParameter(frame: Frame, letter: string, value: Value, term?: Term): Value {
  if (letter === 'a') return value;
  const [wanted, actual] = [parameterTypeNames[letter], typeNameOf(value)];
  const plain = value instanceof GoInt ? Number(value.value) : value;
  if (actual === wanted) return plain;

  const { constants, empty, alias } = conversions[letter] ?? {};
  if (term?.kind === 'constant') {
    if (constants === undefined) frame.fail(`can't handle ${term.text} for arg of type ${wanted}`);
    return constants.fits(plain)
      ? plain
      : frame.fail(`expected ${constants.name}; found ${term.text}`);
  }
  if (term?.kind === 'nil') return empty?.() ?? frame.fail(`cannot assign nil to ${wanted}`);
  if (value === undefined) return empty?.() ?? frame.fail(`invalid value; expected ${wanted}`);
  if (alias !== undefined && actual.endsWith(alias)) return value;
  return frame.fail(
    `wrong type for value; expected ${wanted}; got ${value === null ? 'interface {}' : actual}`,
  );
}
