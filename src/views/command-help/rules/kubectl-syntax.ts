/** The flags and separators that kubectl's subcommands require. */
import { kinds } from '../../../api/kinds/index.ts';
import { flagOf } from '../arguments.ts';
import { insertBefore, removeWord, replaceSpan } from '../command-line.ts';
import {
  type CommandFinding,
  commandName,
  errorOf,
  type Invocation,
  isConfirmed,
  withWords,
} from '../invocation.ts';
import { findObject, scopeOf, takesPod, typeNamed } from '../kubectl-scope.ts';
import { flagNamed } from '../tool-tables.ts';

/** Checks what changes the meaning of the other words, so it runs before they are checked. */
export function checkSeparators(invocation: Invocation): CommandFinding | undefined {
  const { verb, args, line, dash, flags, command } = invocation;
  const [first, second] = args;
  if (!isConfirmed(invocation)) return undefined;
  const shell = flags.find(({ word }) =>
    /^--?(\/bin\/)?(ba)?sh$|^--(ls|env|cat|curl|wget)$/.test(word.text),
  )?.word;
  if (verb === 'exec' && shell && !dash)
    return {
      problem: { is: 'missingDash' },
      corrected: replaceSpan(line, shell, shell.text.replace(/^-+/, '-- ')),
    };
  if (
    first === undefined ||
    flags.some((flag) => !flag.isKnown && flag.word.from < (second ?? first).from)
  )
    return undefined;
  const file = /^(apply|create|delete|replace|diff|get|describe|edit)$/.test(verb)
    ? args.find(({ text }) => /\.(ya?ml|json)$|^\.$|\/$/.test(text))
    : undefined;
  if (file === first && flagNamed(command, 'filename'))
    return {
      problem: { is: 'missingWord', word: '-f', before: first.text },
      corrected: insertBefore(line, first, '-f '),
    };
  if (second === undefined) return undefined;
  if (first.text === 'f' && file === second)
    return {
      problem: { is: 'dashes', typed: 'f', meant: '-f' },
      corrected: insertBefore(line, first, '-'),
    };
  const type = first.text.includes('/') ? undefined : typeNamed(kinds, first.text);
  const scope = scopeOf(invocation);
  if (type && scope && !findObject(scope, 'Pod', first.text)) {
    const isRepeated =
      typeNamed(kinds, /^([\w.]+)\//.exec(second.text)?.[1] ?? '') === type &&
      !second.text.includes('=');
    if (isRepeated || (type.kind === 'Node' && /^(drain|cordon|uncordon)$/.test(verb)))
      return {
        problem: { is: 'extraWord', typed: first.text },
        corrected: removeWord(line, first),
      };
    const meant = `${first.text}/${second.text}`;
    if (takesPod(verb))
      return {
        problem: { is: 'typeWithSlash', verb, meant },
        corrected: replaceSpan(removeWord(line, second), first, meant),
      };
  }
  const hasCommand =
    verb === 'exec' ||
    (verb === 'run' &&
      /^(sh|bash|curl|wget)$/.test(second.text) &&
      flags.some(({ isKnown }) => !isKnown));
  if (!hasCommand || dash !== undefined) return undefined;
  // kubectl's own flags after the command would go to the container.
  const hasOwnFlags = flags.some(
    ({ word, name }) =>
      word.from > second.from && (name === 'namespace' || name === 'image' || word.text === '-it'),
  );
  const corrected =
    second.text === '-' ? replaceSpan(line, second, '--') : insertBefore(line, second, '-- ');
  return { problem: { is: 'missingDash' }, corrected: hasOwnFlags ? undefined : corrected };
}

const requiredFlags: Readonly<Record<string, string>> = {
  run: 'image',
  'create deployment': 'image',
  scale: 'replicas',
};

export function checkRequiredFlags(invocation: Invocation): CommandFinding | undefined {
  const { verb, args, line, command, isCorrected } = invocation;
  const bare = args.find(
    ({ text }) => /^[\w-]{2,}=/.test(text) && flagNamed(command, text.split('=')[0] ?? ''),
  );
  if (bare && !/^(label|annotate|taint|set)/.test(verb) && isConfirmed(invocation))
    return {
      problem: { is: 'dashes', typed: bare.text, meant: `--${bare.text}` },
      corrected: insertBefore(line, bare, '--'),
    };
  const printed = errorOf(
    invocation,
    /required flag\(s\) "([\w-]+)"|find port via --(port)|error: --([\w-]+)\S* is required|must specify one of -(f)/,
  );
  const name = isCorrected ? requiredFlags[verb] : printed?.find((group) => group !== undefined);
  if (
    name === undefined ||
    !flagNamed(command, name) ||
    flagOf(invocation, name) ||
    flagOf(invocation, 'help')
  )
    return undefined;
  const last = args.at(-1);
  const isValue =
    name === 'image'
      ? args.length === 2 && !typeNamed(kinds, args[0]?.text ?? '')
      : /^\d+$/.test(last?.text ?? '') && args.length <= 3;
  return {
    problem: {
      is: 'missingFlag',
      command: commandName(invocation),
      flag: name === 'f' ? '-f FILE' : `--${name}=…`,
    },
    corrected: last && isValue ? insertBefore(line, last, `--${name}=`) : undefined,
  };
}

export function checkPairs(invocation: Invocation): CommandFinding | undefined {
  const { verb, args, line } = invocation;
  const isLabelling = verb === 'label' || verb === 'annotate';
  const [key] = errorOf(invocation, /'([^']+)' already has a value/) ?? [];
  if (isLabelling && key !== undefined && line.includes(`${key}=`))
    return { problem: { is: 'overwrite', key }, corrected: withWords(invocation, '--overwrite') };
  const hasPair = args.some(({ text, isLiteral }) => !isLiteral || /=|-$/.test(text));
  if (verb === 'set image' && !hasPair && isConfirmed(invocation))
    return { problem: { is: 'keyValue', form: 'CONTAINER=IMAGE' } };
  const value = (
    flagOf(invocation, 'selector') ??
    flagOf(invocation, 'from-literal') ??
    flagOf(invocation, 'env') ??
    flagOf(invocation, 'labels')
  )?.value;
  const word = [
    value,
    (isLabelling || /^set (selector|env)$/.test(verb)) && !hasPair ? args.at(-1) : undefined,
  ].find((each) => /^[\w./-]+:[\w.-]+$/.test(each?.text ?? ''));
  const problem = { is: 'keyValue', form: 'KEY=VALUE' } as const;
  if (word && isConfirmed(invocation))
    return { problem, corrected: replaceSpan(line, word, word.text.replace(':', '=')) };
  return errorOf(
    invocation,
    /^error: (at least one (label|annotation) update is required|invalid literal source)/m,
  )
    ? { problem }
    : undefined;
}

export function checkDrain(invocation: Invocation): CommandFinding | undefined {
  if (invocation.verb !== 'drain' || !errorOf(invocation, /cannot delete/)) return undefined;
  const flags = (['--ignore-daemonsets', '--delete-emptydir-data', '--force'] as const).filter(
    (flag) => invocation.last.output.includes(`use ${flag}`),
  );
  if (flags.length === 0) return undefined;
  // The other two flags lose data, so the learner must decide on them.
  const isHarmless = flags.every((flag) => flag === '--ignore-daemonsets');
  return {
    problem: { is: 'drain', flags },
    corrected: isHarmless ? withWords(invocation, '--ignore-daemonsets') : undefined,
  };
}
