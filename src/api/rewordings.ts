/** The validation messages whose words changed in a release, while their rule stayed the same. */
import { type Difference, releaseHas } from '../lib/kubernetes/differences.ts';

const underscoredLabel = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?';

const rewordings: readonly (readonly [Difference, RegExp, string])[] = [
  [
    'terseValidationErrors',
    /^(Required value): (?:cannot be empty|(?:kind|name|service \w+) is required)$/,
    '$1',
  ],
  ['terseValidationErrors', /: (?:kind|name|uid) (must not be empty)$/, ': $1'],
  ['terseValidationErrors', /^(Too .* 1 (?:byte|item))s$/, '$1'],
  [
    'terseValidationErrors',
    /(lower case alphanumeric characters, '_', [^(]*\([^(]* is ')\S*'\)$/,
    `$1${underscoredLabel}(\\.${underscoredLabel})*')`,
  ],
  ['labelKeyErrors', /: a qualified name must consist/, ': a valid label key must consist'],
  ['labelKeyErrors', /( part must be no more than \d+) characters$/, '$1 bytes'],
];

/** Converts a message of the oldest release to the words of the given one. */
export const reword = (message: string, release: string): string =>
  rewordings.reduce(
    (text, [difference, pattern, replacement]) =>
      releaseHas(release, difference) ? text.replace(pattern, replacement) : text,
    message,
  );
