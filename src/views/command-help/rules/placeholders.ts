/** Placeholders of a manual that were typed as they are. */
import { removeWord, replaceSpan, type Word } from '../command-line.ts';
import { type CommandFinding, type Invocation, isConfirmed, isDestructive } from '../invocation.ts';
import { kubectlCommand, namesOf, objectsOf, scopeOf, targetsOf } from '../kubectl-scope.ts';
import { only } from '../only.ts';

const nouns =
  'NAME|POD|NODE|NAMESPACE|CONTAINER|IMAGE|FILE|TYPE|KIND|RESOURCE|SERVICE|DEPLOYMENT|RELEASE|CHART|CONTEXT|HOST|ADDRESS|IP|PORT|ID|COUNT|COMMAND|MACHINE|DIRECTORY|VERSION|TAG|URL|UNIT|PLURAL';
/** Objects that every cluster has, and that a manual hardly means. */
const builtIn = /^(kubernetes|default|kube-.*)$/;
const inBrackets = /<[^<>]+>/;
const inWords = new RegExp(
  `(?<=^|[/=:])(?:\\{+[\\p{L}_-]+\\}+|\\[[\\p{L}_-]+\\]|(?:[A-Z]+[_-])*(?:${nouns})+(?:[:/][A-Z]+)*|(?:your|pod|node|service|deployment)[_-]?name|[\\w-]*-x{3,}[x-]*)(?=$|[/:])`,
  'u',
);

export function checkPlaceholders(invocation: Invocation): CommandFinding | undefined {
  const { words, line, last, program } = invocation;
  for (const word of words) {
    const raw = line.slice(word.from, word.to);
    if (/^\[(flags|options|args?\.*)\]$/i.test(raw) && isConfirmed(invocation))
      return { problem: { is: 'optionalPart', typed: raw }, corrected: removeWord(line, word) };
    const name = /(?:^"?|[=/:])\$\{?([A-Za-z]\w*)\}?(?=$|["/:])/.exec(raw)?.[1];
    if (name !== undefined && !raw.includes("'") && isEmptyVariable(invocation, name))
      return { problem: { is: 'emptyVariable', name } };
    const bracketed =
      /['"]/.test(raw) || program === 'echo' ? undefined : inBrackets.exec(raw)?.[0];
    const typed =
      bracketed ??
      (word.isLiteral && !/^(grep|echo|awk|sed)$/.test(program)
        ? inWords.exec(word.text)?.[0]
        : undefined);
    if (typed === undefined || /columns|jsonpath|template|:\./.test(raw)) continue;
    // In a table, `NAME` is a heading.
    const isInError = last.output
      .split('\n')
      .some((each) => each.includes(typed) && /: |^No resources/.test(each));
    const isCause =
      bracketed === undefined
        ? isInError && (last.hasFailed || last.output.startsWith('No resources'))
        : last.isUnfinished || isConfirmed(invocation);
    const finding = describePlaceholder(invocation, word, typed, isCause);
    if (finding) return finding;
  }
  return undefined;
}

/** Whether a variable has no value, in a line that cannot have set it. */
const isEmptyVariable = ({ shell, line, last, outer }: Invocation, name: string): boolean =>
  last.hasFailed &&
  !outer &&
  !/[;(]|&&/.test(line) &&
  !/^(RANDOM|SECONDS|E?UID|PWD|HOSTNAME)$/.test(name) &&
  shell.variables?.includes(name) === false;

function describePlaceholder(
  invocation: Invocation,
  word: Word,
  typed: string,
  isCause: boolean,
): CommandFinding | undefined {
  const { line, flags, isCorrected, program } = invocation;
  const problem = { is: 'placeholder', typed } as const;
  const scope = scopeOf(invocation);
  const { type, name } =
    (scope && targetsOf(invocation, scope).find((target) => target.name?.to === word.to)) ?? {};
  if (scope && type && name && (isCause || isCorrected)) {
    const names = namesOf(objectsOf(scope, type.kind));
    if (names.includes(name.text.toLowerCase())) return undefined;
    const bare = name.text.replaceAll(/[<>{}[\]]/g, '');
    const guess =
      isDestructive(invocation) || name.text !== typed
        ? undefined
        : only(names.filter((each) => !builtIn.test(each)));
    const meant = names.includes(bare) ? bare : guess;
    return {
      problem,
      corrected: meant && replaceSpan(line, name, meant),
      next: kubectlCommand(invocation, `get ${type.plural}`),
    };
  }
  if (!isCause) return undefined;
  const isNamespace =
    program === 'kubectl' &&
    flags.some((flag) => flag.name === 'namespace' && flag.value?.to === word.to);
  return { problem, next: isNamespace ? kubectlCommand(invocation, 'get namespaces') : undefined };
}
