/** The spelling of flags, the spaces around them, and their values. */
import { kinds } from '../../../api/kinds/index.ts';
import { withDashes } from '../../../lib/flags/getopt.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { readArguments, type TypedFlag } from '../arguments.ts';
import { partOf, replaceSpan, type Word } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  commandName,
  errorOf,
  type Invocation,
  isConfirmed,
  isDestructive,
  respell,
} from '../invocation.ts';
import { typeNamed } from '../kubectl-scope.ts';
import { only } from '../only.ts';
import { flagNamed, isTool, tableOf } from '../tool-tables.ts';

const unknownFlag =
  /unknown (shorthand )?flag|bad flag syntax|not defined: -|(unrecognized|invalid) option|option .* is unknown/;
const nameOf = (text: string): string => text.replace(/^-+/, '').split('=')[0] ?? '';

export function checkSpaces(invocation: Invocation): CommandFinding | undefined {
  const { program, words, rest, line, args, command } = invocation;
  if (!(isTool(program) || program === 'export') || !isConfirmed(invocation)) return undefined;
  for (const [index, word] of words.entries()) {
    const next = words[index + 1];
    if (next === undefined || rest.includes(word)) break;
    if (!belongTogether(invocation, word, next)) continue;
    const parts = words.slice(index, index + (next.text === '=' ? 3 : 2));
    const meant = parts.map(({ from, to }) => line.slice(from, to)).join('');
    return {
      problem: { is: 'extraSpace', meant },
      corrected: replaceSpan(line, { from: word.from, to: (parts.at(-1) ?? next).to }, meant),
    };
  }
  for (const word of args) {
    const [, start, flag = ''] =
      /^(\w[\w/.-]*?)(--[a-z].*)$/.exec(word.text) ??
      /^(pods?|nodes?|svc|apply|ps|exec|logs)(-[a-zA-Z])$/.exec(word.text) ??
      [];
    const isFlag =
      flag.length === 2
        ? word === args[0] && /^(get|)$/.test(invocation.verb)
        : flagNamed(command, nameOf(flag)) !== undefined;
    const meant = `${start} ${flag}`;
    if (isFlag)
      return { problem: { is: 'missingSpace', meant }, corrected: replaceSpan(line, word, meant) };
  }
  return undefined;
}

function belongTogether(
  { command, args, line, verb, flags }: Invocation,
  word: Word,
  next: Word,
): boolean {
  const raw = line.slice(word.from, word.to);
  if (next.text.startsWith('-')) return false;
  if (next.text.startsWith('=')) return true;
  if (
    word === args[0] &&
    /^[a-z]+$/i.test(raw) &&
    !typeNamed(kinds, raw) &&
    typeNamed(kinds, raw + next.text)
  )
    return true;
  const isFlag = flagNamed(command, nameOf(next.text)) !== undefined;
  if (raw === '-') return args.includes(word) && (isFlag || next.text === 'it');
  if (raw === '--')
    return isFlag && (next.text.includes('=') || !/exec|run|debug|kubectl|ssh/.test(verb));
  if (/^--[\w-]+=$|\w,$/.test(raw)) return true;
  if (raw.endsWith(':'))
    return flags.some(({ name, value }) => name === 'image' && value?.to === word.to);
  // An empty value is valid, but not if a word without `=` follows it.
  return (
    /^(label|annotate|set|create|get)/.test(verb) &&
    /^(--[\w-]+=)?[\w./-]+=$/.test(raw) &&
    !next.text.includes('=') &&
    next !== args[0]
  );
}

export function checkFlags(invocation: Invocation): CommandFinding | undefined {
  const { flags, command, program, line, last, isCorrected } = invocation;
  if (command.flags.length === 0 || program === 'ssh') return undefined;
  for (const flag of flags) {
    const { word } = flag;
    const typed = partOf(line, word, 0, word.text.split('=')[0]?.length);
    const name = nameOf(word.text);
    const isKnownName = flagNamed(command, name) !== undefined;
    // `-namespace` is a valid `-n amespace`, so any error may come from it.
    const lacksDash =
      isTool(program) && program !== 'crictl' && /^-\w\w/.test(typed.text) && isKnownName;
    const isNamed =
      last.output.includes(typed.text.replace(/^--/, '-')) ||
      last.output.includes(`'${flag.name}'`);
    // Before the subcommand, an unknown flag's value is taken for the subcommand.
    const isBeforeVerb = invocation.verb === '' && isConfirmed(invocation, 'unknown command');
    const isRefused = isTool(program)
      ? isBeforeVerb || (isConfirmed(invocation, unknownFlag) && (isNamed || isCorrected))
      : isNamed &&
        unknownFlag.test(last.output) &&
        last.output.includes(`${program}: `) &&
        !invocation.shell.isContainer;
    if (
      lacksDash
        ? !isConfirmed(invocation) && !last.output.startsWith('No resources')
        : flag.isKnown || !isRefused
    )
      continue;
    if (!isKnownName && isInLatestRelease(invocation, name)) continue;
    if (!isKnownName && name !== 'it') return guessFlag(invocation, flag, typed);
    const meant = isKnownName ? withDashes(name) : '-it';
    if (meant === typed.text) return guessFlag(invocation, flag, typed);
    return {
      problem: { is: 'dashes', typed: typed.text, meant },
      corrected: replaceSpan(line, typed, meant),
    };
  }
  return undefined;
}

/** Whether a flag is spelled correctly for the newest release. The program itself explains that. */
const isInLatestRelease = ({ program, line, words }: Invocation, name: string): boolean =>
  flagNamed(readArguments(line, tableOf(program), words).command, name) !== undefined;

/** Corrects a flag whose letters are right, but whose separators are not. */
function reshapeFlag(
  invocation: Invocation,
  word: Word,
  names: readonly string[],
): CommandFinding | undefined {
  const { words, line, verb } = invocation;
  const name = nameOf(word.text);
  const next = words[words.indexOf(word) + 1];
  if (next && names.includes(`${name}-${nameOf(next.text)}`)) {
    const both = { ...word, to: next.to, text: `${word.text} ${next.text}` };
    return respell(invocation, 'flag', both, `--${name}-${line.slice(next.from, next.to)}`);
  }
  const [start = '', value] = name.split(':');
  if (value && names.includes(start))
    return respell(invocation, 'flag', word, line.slice(word.from, word.to).replace(':', '='));
  if (/^(wide|yaml|json)$/.test(name) && names.includes('output'))
    return respell(invocation, 'flag', word, `-o ${name}`);
  if (verb === 'get' && /^--labels?$/.test(word.text) && next === undefined)
    return respell(invocation, 'flag', word, '--show-labels');
  if (verb === 'label' && /^-\w[\w./-]+$/.test(word.text) && !line.includes('='))
    return {
      problem: { is: 'removeKey', key: name },
      corrected: replaceSpan(line, word, `${name}-`),
    };
  return undefined;
}

function guessFlag(invocation: Invocation, flag: TypedFlag, typed: Word): CommandFinding {
  const { command, program } = invocation;
  const name = nameOf(typed.text);
  if (commandName(invocation) === 'kubectl run' && name === 'replicas')
    return { problem: { is: 'runReplicas' } };
  const names = command.flags.flatMap((each) => each.names);
  const reshaped = reshapeFlag(invocation, flag.word, names);
  if (reshaped !== undefined) return reshaped;
  if (
    /^-[a-z]{2,3}$/i.test(typed.text) &&
    name
      .toLowerCase()
      .split('')
      .every((letter) => names.includes(letter))
  )
    return respell(invocation, 'flag', typed, typed.text.toLowerCase());
  const renamed =
    /^labels?$/.test(name) && !names.includes('labels')
      ? 'selector'
      : name.replace(/^ns$/, 'namespace');
  const longer = names.filter(
    (each) => name.length > 2 && name !== 'name' && each.startsWith(name),
  );
  const meant = names.includes(renamed)
    ? renamed
    : (nearMiss(name, names) ??
      only(longer.filter((each) => each.startsWith(`${name}-`))) ??
      only(longer));
  const isRisky =
    isDestructive(invocation) && /^(A|a|all.*|f|force)$/.test(meant ?? '') && name.length < 4;
  if (meant !== undefined && !isRisky) return respell(invocation, 'flag', typed, withDashes(meant));
  return {
    problem: {
      is: 'unknownFlag',
      command: commandName(invocation),
      flag: isTool(program) ? typed.text : withDashes(flag.name),
    },
    next: `${commandName(invocation)} --help`,
  };
}

/** Error messages with a refused value, and the values that the message does not list itself. */
const refusedValues: readonly (readonly [RegExp, string?])[] = [
  [/output format "(.*)", allowed formats are: (.*)/],
  [/Unsupported value: "(.*?)": supported values: ((?:"[^"]*"(?:, )?)+)/],
  [/Invalid dry-run value \((.*)\)/, 'client server none'],
  [/invalid taint effect: (\w+)/, 'NoSchedule PreferNoSchedule NoExecute'],
  [/invalid restart policy: (\w+)/, 'Always OnFailure Never'],
  [/invalid image pull policy: (\w+)/, 'Always IfNotPresent Never'],
];

export function checkValues(invocation: Invocation): CommandFinding | undefined {
  const { flags, words, line, command, program } = invocation;
  if (!isTool(program)) return undefined;
  const empty = flags.find(
    ({ name, value }) => value === undefined && flagNamed(command, name)?.takesValue,
  );
  if (empty && isConfirmed(invocation, /(needs|requires) an argument/))
    return { problem: { is: 'missingValue', flag: empty.word.text } };
  const [typed = '', flag] =
    errorOf(
      invocation,
      /invalid argument "(.*)" for "(?:-\w, )?(.*)" flag: strconv.ParseInt.*invalid syntax/,
    ) ?? [];
  if (flag !== undefined) return { problem: { is: 'wholeNumber', flag, typed } };
  for (const [pattern, unlisted = ''] of refusedValues) {
    const [value, listed = unlisted] = errorOf(invocation, pattern) ?? [];
    const word = value
      ? words.findLast(({ text }) =>
          text
            .replace(/^-o/, '')
            .split(/[^\w-]/)
            .includes(value),
        )
      : undefined;
    if (!value || !word) continue;
    const at = word.text.lastIndexOf(value);
    return checkWord(
      invocation,
      'value',
      partOf(line, word, at, at + value.length),
      listed.match(/[\w-]+/g) ?? [],
      `${commandName(invocation)} --help`,
    );
  }
  return undefined;
}

const wrongArguments =
  /(requires|accepts) (at \w+ |no |exactly )?\d* ?arg|NAME is required|is a required argument|are required for|Required resource not specified|must specify (the type|at least one)|no name was specified|must either provide a name|Too few arguments|must be specified|must provide one or more resources/i;

/** The short forms of the usage lines that kubectl's help fills with alternatives. */
const kubectlUsages: readonly (readonly [RegExp, string])[] = [
  [/^(get|describe|explain)$/, 'TYPE'],
  [/^(delete|edit|rollout .*)$/, 'TYPE NAME'],
  [/^(logs|attach)$/, 'POD'],
  [/^exec$/, 'POD -- COMMAND'],
  [/^port-forward$/, 'TYPE/NAME LOCAL_PORT:REMOTE_PORT'],
  [/^scale$/, 'TYPE NAME --replicas=COUNT'],
  [/^expose$/, 'TYPE NAME --port=PORT'],
  [/^(run|create deployment)$/, 'NAME --image=IMAGE'],
  [/^create (configmap|secret generic)$/, 'NAME --from-literal=KEY=VALUE'],
];

export function checkArgumentCount(invocation: Invocation): CommandFinding | undefined {
  const { program, verb, command, line, rest } = invocation;
  // In a list of commands, the message does not say which one it is about.
  if (
    !command.usage ||
    rest.length > 0 ||
    /;|&&|\$\(|\| *k/.test(line) ||
    !errorOf(invocation, wrongArguments) ||
    errorOf(invocation, / is invalid/)
  )
    return undefined;
  const usage =
    program === 'kubectl'
      ? (kubectlUsages.find(([verbs]) => verbs.test(verb))?.[1] ??
        command.usage.replace(/ ?\[.*/s, ''))
      : command.usage.replace('[OPTIONS] ', '').replace('[NAME] [CHART]', 'NAME CHART');
  return { problem: { is: 'usage', usage: `${commandName(invocation)} ${usage}`.trim() } };
}
