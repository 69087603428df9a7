/** Semantic versions and ranges such as `^1.2 || >=3.0.0-0`. Follows Masterminds/semver 3.5. */

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  readonly prerelease: string;
  readonly metadata: string;
  readonly original: string;
}

const suffixes = String.raw`(?:-([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?(?:\+([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?`;
const versionPattern = new RegExp(String.raw`^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?${suffixes}$`);

/** Parses a version. A leading `v` and missing numbers are accepted. */
export function parseVersion(text: string): Version | undefined {
  const found = text.length > 256 ? null : versionPattern.exec(text);
  if (found === null) return undefined;
  const [, major, minor = 0, patch = 0, prerelease = '', metadata = ''] = found;
  if (/(^|\.)0\d+(\.|$)/.test(prerelease)) return undefined;
  return {
    major: Number(major),
    minor: +minor,
    patch: +patch,
    prerelease,
    metadata,
    original: text,
  };
}

export const formatVersion = ({ major, minor, patch, prerelease, metadata }: Version): string =>
  `${major}.${minor}.${patch}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;

/** Returns -1, 0 or 1. */
export function compareVersions(a: Version, b: Version): number {
  const numbers = a.major - b.major || a.minor - b.minor || a.patch - b.patch;
  if (numbers !== 0 || a.prerelease === b.prerelease) return Math.sign(numbers);
  if (a.prerelease === '' || b.prerelease === '') return a.prerelease === '' ? 1 : -1;
  const [left, right] = [a.prerelease.split('.'), b.prerelease.split('.')];
  const at = left.findIndex((part, i) => part !== right[i]);
  const [x, y] = [left[at], right[at]];
  if (x === undefined || y === undefined) return x === undefined ? -1 : 1;
  const [isNumberX, isNumberY] = [/^\d+$/.test(x), /^\d+$/.test(y)];
  if (isNumberX && isNumberY) return Math.sign(Number(x) - Number(y));
  if (isNumberX || isNumberY) return isNumberX ? -1 : 1;
  return x < y ? -1 : 1;
}

interface Comparison {
  readonly operator: string;
  readonly version: Version;
  /** How many numbers are given before the first wildcard: 2 for `1.2` and `1.2.x`. */
  readonly given: number;
}

const number = String.raw`([\dxX*]+)`;
const rangeVersion = String.raw`v?${number}(?:\.${number})?(?:\.${number})?${suffixes}`;
const comparisonPattern = new RegExp(String.raw`^(!=|>=|=>|<=|=<|~>|[=><~^]|)${rangeVersion}$`);

function parseComparison(text: string): Comparison | undefined {
  const found = comparisonPattern.exec(text);
  if (found === null) return undefined;
  const parts = found.slice(2, 5);
  const wildcard = parts.findIndex((part) => part === undefined || /^[xX*]$/.test(part));
  const given = wildcard < 0 ? 3 : wildcard;
  const numbers = parts.map((part, i) => (i < given ? part : '0')).join('.');
  const version = parseVersion(found[5] === undefined ? numbers : `${numbers}-${found[5]}`);
  return version && { operator: found[1] ?? '', version, given };
}

/** Parses a range. Returns a test for versions, or undefined if the range is invalid. */
export function parseConstraint(text: string): ((version: Version) => boolean) | undefined {
  if (text.length > 512) return undefined;
  const groups = text.split('||').map((group) =>
    group
      .replace(/(\S+)\s+-\s+(\S+)/g, '>=$1 <=$2')
      .replace(/([=><~^])\s+/g, '$1')
      .trim()
      .split(/\s*,\s*|\s+/)
      .map(parseComparison),
  );
  if (groups.flat().includes(undefined)) return undefined;
  // A prerelease matches only a group that names a prerelease.
  return (version) =>
    (groups as Comparison[][]).some(
      (group) =>
        (version.prerelease === '' || group.some((each) => each.version.prerelease !== '')) &&
        group.every((each) => holds(version, each)),
    );
}

function holds(actual: Version, { operator, version, given }: Comparison): boolean {
  const order = compareVersions(actual, version);
  const { major, minor, patch } = version;
  const differences = [actual.major - major, actual.minor - minor, actual.patch - patch];
  /** Compares only the first `count` numbers. */
  const orderOf = (count: number) => differences.slice(0, count).find((each) => each !== 0) ?? 0;
  const looseOrder = given === 3 || given === 0 ? order : orderOf(given);
  switch (operator) {
    case '>':
      return looseOrder > 0;
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '<=':
    case '=<':
      return looseOrder <= 0;
    case '!=':
      return looseOrder !== 0;
    case '^': {
      const fixed = major > 0 ? 1 : minor > 0 ? 2 : 3;
      return order >= 0 && orderOf(Math.min(fixed, given)) === 0;
    }
    case '~':
    case '~>':
      return (
        order >= 0 &&
        (orderOf(Math.min(2, given)) === 0 || (given === 3 && major + minor + patch === 0))
      );
    default:
      return given === 3 ? order === 0 : order >= 0 && orderOf(given) === 0;
  }
}

/** Whether a version is in a range. False if either is invalid. */
export function isCompatibleRange(constraint: string, version: string): boolean {
  const parsed = parseVersion(version);
  return parsed !== undefined && (parseConstraint(constraint)?.(parsed) ?? false);
}
