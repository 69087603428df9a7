/** Values that Helm cannot read, or that it ignores or drops without an error. */
import type { Secret } from '../../../api/types.gen.ts';
import { isObject } from '../../../lib/json.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { decodeRelease, type Release } from '../../../programs/helm/release/release.ts';
import { findYamlProblems } from '../../yaml/find-problems.ts';
import { flagOf } from '../arguments.ts';
import type { CommandProblem } from '../explanation.ts';
import { type CommandFinding, errorOf, type Invocation, readPath } from '../invocation.ts';
import { findObject, type Scope } from '../kubectl-scope.ts';

export async function checkValuesSyntax(
  invocation: Invocation,
): Promise<CommandFinding | undefined> {
  if (errorOf(invocation, /failed parsing --set data: key .* has no value$/m))
    return { problem: { is: 'keyValue', form: '--set KEY=VALUE' } };
  const [path] = errorOf(invocation, /failed to parse (\S+): /) ?? [];
  const file = path === undefined ? undefined : await readPath(invocation, path);
  if (file?.text === undefined || file.writtenAt > invocation.last.at) return undefined;
  const [first] = findYamlProblems(file.text);
  return first && { problem: { is: 'yaml', path, line: first.line, cause: first.cause } };
}

export function checkReleasedValues(
  invocation: Invocation,
  scope: Scope,
): CommandFinding | undefined {
  const { verb, last, args } = invocation;
  const revision = Number(/^REVISION: (\d+)/m.exec(last.output)?.[1]);
  if (!/^(install|upgrade)$/.test(verb) || flagOf(invocation, 'dry-run')) return undefined;
  const read = (version: number): Release | undefined => {
    const data = findObject<Secret>(
      scope,
      'Secret',
      `sh.helm.release.v1.${args[0]?.text}.v${version}`,
    )?.data?.['release'];
    return data === undefined ? undefined : decodeRelease(data, {});
  };
  const release = read(revision);
  if (release?.info.status !== 'deployed') return undefined;
  const misspelt = findMisspeltValue(release.config, release.chart?.values, '');
  if (misspelt !== undefined) return { problem: misspelt, revealsState: true };
  // Whoever passes a file or one of these flags has chosen what to keep.
  if (!flagOf(invocation, 'set') || invocation.flags.some(({ name }) => name.endsWith('values')))
    return undefined;
  const { config = {}, chart } = read(revision - 1) ?? {};
  const keys = Object.keys(config).filter(
    (key) => release.config?.[key] === undefined && chart?.values?.[key] !== undefined,
  );
  return keys.length > 0
    ? { problem: { is: 'droppedValues', keys: keys.slice(0, 4) }, revealsState: true }
    : undefined;
}

/** A template may read a key that has no default, so only a key that resembles another is reported. */
function findMisspeltValue(
  given: unknown,
  defaults: unknown,
  prefix: string,
): CommandProblem | undefined {
  if (!isObject(given) || !isObject(defaults)) return undefined;
  const unset = Object.keys(defaults).filter((key) => !Object.hasOwn(given, key));
  for (const [key, value] of Object.entries(given)) {
    if (Object.hasOwn(defaults, key)) {
      const inner = findMisspeltValue(value, defaults[key], `${prefix}${key}.`);
      if (inner !== undefined) return inner;
      continue;
    }
    const meant =
      nearMiss(key, unset) ?? unset.find((each) => each === `${key.replace(/s$/, '')}Count`);
    if (meant !== undefined)
      return { is: 'misspeltValue', typed: prefix + key, meant: prefix + meant };
  }
  return undefined;
}
