/** Subcommands that a tool does not have. */
import { kinds } from '../../../api/kinds/index.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { insertBefore, removeWord, replaceSpan, type Word } from '../command-line.ts';
import {
  type CommandFinding,
  commandName,
  type Invocation,
  isConfirmed,
  respell,
  unknownWord,
} from '../invocation.ts';
import { typeNamed } from '../kubectl-scope.ts';
import { only } from '../only.ts';
import { childNamed } from '../tool-tables.ts';

/** Words that mean the same in different tools. */
const synonyms = [
  ['ps', 'list', 'ls', 'get', 'show'],
  ['delete', 'rm', 'remove', 'del'],
  ['describe', 'inspect', 'desc'],
  ['undo', 'rollback'],
];

export function checkSubcommand(invocation: Invocation): CommandFinding | undefined {
  const { command, args, flags, program, line, last, verb } = invocation;
  const [word] = args;
  if (
    !word?.isLiteral ||
    command.children.length === 0 ||
    command.usage !== undefined ||
    word.text === 'help'
  )
    return undefined;
  // The word may be the value of a misspelt flag.
  if (flags.some((flag) => !flag.isKnown && flag.word.from < word.from)) return undefined;
  const hasPrintedHelp = last.output.includes('Available Commands:');
  if (
    !hasPrintedHelp &&
    !isConfirmed(
      invocation,
      /unknown (command|flag|shorthand)|Unexpected args|No help topic|unrecognized command|must specify one of/i,
    )
  )
    return undefined;
  const { text } = word;
  if (text === program)
    return { problem: { is: 'extraWord', typed: text }, corrected: removeWord(line, word) };
  const special = program === 'kubectl' ? checkKubectlVerb(invocation, word) : undefined;
  if (special !== undefined) return special;
  if (verb === 'apply' || flags.some(({ name }) => name === 'filename')) return undefined;
  const names = command.children.map((child) => child.names[0] ?? '');
  const alike = synonyms.find((group) => group.includes(text)) ?? [text];
  const nested = command.children.flatMap((child) =>
    alike.filter((name) => childNamed(child, name)).map((name) => `${child.names[0]} ${name}`),
  );
  const meant =
    alike.find((name) => names.includes(name)) ??
    nearMiss(text, names) ??
    only(nested) ??
    nearMiss(
      text,
      command.children.flatMap((child) => child.names),
    );
  if (meant !== undefined) return respell(invocation, 'subcommand', word, meant);
  const [, second] = args;
  if (second && childNamed(command, second.text)) return swapWords(line, word, second);
  return {
    problem: unknownWord('subcommand', text, names),
    next: `${commandName(invocation)} --help`,
  };
}

const swapWords = (line: string, noun: Word, verb: Word): CommandFinding => ({
  problem: { is: 'verbFirst', verb: verb.text },
  corrected: insertBefore(removeWord(line, verb), noun, `${verb.text} `),
});

function checkKubectlVerb(
  { verb, verbWords, args, line, command, flags }: Invocation,
  word: Word,
): CommandFinding | undefined {
  const { text } = word;
  const missing = (added: string): CommandFinding => ({
    problem: { is: 'missingWord', word: added, before: text },
    corrected: insertBefore(line, word, `${added} `),
  });
  if (verb === 'create' && /^(po|pods?)$/i.test(text)) {
    const span = { from: verbWords[0]?.from ?? word.from, to: word.to };
    return { problem: { is: 'createPod' }, corrected: replaceSpan(line, span, 'run') };
  }
  if (
    verb === 'create secret' &&
    args.length === 1 &&
    flags.some(({ name }) => name.startsWith('from-'))
  )
    return missing('generic');
  if (
    verb === 'create' &&
    args.length === 1 &&
    flags.some(({ name }) => name === 'image') &&
    !nearMiss(text, ['deployment', 'job', 'cronjob'])
  )
    return missing('deployment');
  if (verb !== '') return undefined;
  const [, second] = args;
  if (typeNamed(kinds, text) !== undefined) {
    if (second === undefined)
      return flags.some(({ name }) => name === 'f') ? undefined : missing('get');
    return /^(list|ls)$/.test(second.text) || childNamed(command, second.text)
      ? swapWords(line, word, second)
      : undefined;
  }
  const [, start, rest = ''] = /^(get|describe|delete|create|edit)-?(\w+)$/.exec(text) ?? [];
  if (typeNamed(kinds, rest) === undefined) return undefined;
  const meant = `${start} ${rest}`;
  return { problem: { is: 'missingSpace', meant }, corrected: replaceSpan(line, word, meant) };
}
