/**
 * BuildKit's build checks, which print warnings. Follows frontend/dockerfile/linter.
 *
 * Simplified (Docker): A build runs seven of BuildKit's checks: those on letter case, on the shell
 * form, on repeated instructions, on secrets in variables, and on outdated syntax.
 */
import { BuildError } from './build-error.ts';
import type { Dockerfile, Instruction } from './instructions.ts';

const secretName = /(_|^)(apikey|auth|credentials?|key|password|pword|passwd|secret|token)(_|$)/i;
const isLowerCase = (word: string): boolean => word === word.toLowerCase();

/** Returns the warnings, each as `Rule: text (line N)`. Throws if `# check=error=true` forbids them. */
export function lintDockerfile({ stages, globalArgs, directives }: Dockerfile): string[] {
  const all = [
    ...globalArgs,
    ...stages.flatMap(({ from, instructions }) => [from, ...instructions]),
  ];
  const isMostlyLower = 2 * all.filter(({ word }) => isLowerCase(word)).length > all.length;
  const check = directives.get('check') ?? '';
  const skipped =
    /skip=([^;]*)/
      .exec(check)?.[1]
      ?.split(',')
      .map((rule) => rule.trim()) ?? [];
  const found = all
    .flatMap((instruction) => {
      const others = stages.find(({ instructions }) => instructions.includes(instruction));
      return findingsOf(instruction, others?.instructions ?? [], isMostlyLower).map(
        ([rule, text]) => ({ rule, text, line: instruction.line }),
      );
    })
    .filter(({ rule }) => !skipped.includes(rule) && !skipped.includes('all'));
  if (found.length > 0 && /error=true/.test(check)) {
    const rules = [...new Set(found.map(({ rule }) => rule))];
    throw new BuildError(`lint violation found for rules: ${rules.join(', ')}`);
  }
  return found.map(({ rule, text, line }) => `${rule}: ${text} (line ${line})`);
}

function findingsOf(
  instruction: Instruction,
  stage: readonly Instruction[],
  isMostlyLower: boolean,
): (readonly [rule: string, text: string])[] {
  const { keyword, word, args, pairs, isJson, rest, line } = instruction;
  const found: [string, string][] = [];
  const add = (isBroken: boolean, rule: string, text: string): void =>
    void (isBroken && found.push([rule, text]));
  const isCommand = keyword === 'CMD' || keyword === 'ENTRYPOINT';
  const as = keyword === 'FROM' ? args[1] : undefined;
  add(
    word !== (isMostlyLower ? keyword.toLowerCase() : keyword),
    'ConsistentInstructionCasing',
    `Command '${word}' should match the case of the command majority (${isMostlyLower ? 'lower' : 'upper'}case)`,
  );
  add(
    as !== undefined && ((word === 'FROM' && as !== 'AS') || (word === 'from' && as !== 'as')),
    'FromAsCasing',
    `'${as}' and '${word}' keywords' casing do not match`,
  );
  add(
    isCommand && !isJson && !stage.some((each) => each.keyword === 'SHELL'),
    'JSONArgsRecommended',
    `JSON arguments recommended for ${keyword} to prevent unintended behavior related to OS signals`,
  );
  add(
    isCommand && stage.some((each) => each.keyword === keyword && each.line > line),
    'MultipleInstructionsDisallowed',
    `Multiple ${keyword} instructions should not be used in the same stage because only the last one will be used`,
  );
  add(
    keyword === 'MAINTAINER',
    'MaintainerDeprecated',
    'Maintainer instruction is deprecated in favor of using label',
  );
  add(
    (keyword === 'ENV' || keyword === 'LABEL') && !rest.startsWith(`${pairs[0]?.[0]}=`),
    'LegacyKeyValueFormat',
    `"${keyword} key=value" should be used instead of legacy "${keyword} key value" format`,
  );
  for (const [name] of keyword === 'LABEL' ? [] : pairs) {
    add(
      secretName.test(name) && !/(_|^)public(_|$)/i.test(name),
      'SecretsUsedInArgOrEnv',
      `Do not use ARG or ENV instructions for sensitive data (${keyword} "${name}")`,
    );
  }
  return found;
}
