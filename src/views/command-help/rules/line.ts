/** Problems of a line as a whole: what was copied with it, and what it leaves open. */
import { unclosedQuoteIn } from '../command-line.ts';
import type { CommandFinding } from '../invocation.ts';
import type { LastCommand } from '../last-command.ts';
import { childNamed, isTool, tableOf } from '../tool-tables.ts';
import { checkCharacters } from './characters.ts';

const copiedPrompt =
  /^(\[?[\w.-]+@[\w.-]+(?:[: ][^\s$#]*)? ?[$#%] ?|PS [^>]*> ?|[A-Z]:\\[^>]*> ?|(?:[/~]\S* |controlplane )?[$#%>❯➜＄] |\$(?=kubectl |docker |helm ))\s*(\S.*)$/;

export function checkLine(line: string, last: LastCommand): CommandFinding | undefined {
  if (line.startsWith('#')) return checkComment(line);
  const [, prompt, command] =
    (last.hasFailed || last.isUnfinished ? copiedPrompt.exec(line) : null) ?? [];
  if (prompt !== undefined && (prompt !== '> ' || last.status === 127))
    return { problem: { is: 'copiedPrompt', prompt: prompt.trim() }, corrected: command };
  const unquoted = /^([`'"])([a-z]+ [^`'"]*)\1$/.exec(line)?.[2];
  if (last.hasFailed && unquoted !== undefined)
    return { problem: { is: 'quotedLine' }, corrected: unquoted };
  if (last.hasFailed && /^(---$|- \S|[\w./-]+:( |$))/.test(line))
    return { problem: { is: 'pastedYaml' } };
  if (last.hasFailed && /^[^'"]* \\ /.test(line))
    return {
      problem: { is: 'backslash' },
      corrected: /\\ +$/.test(line) ? undefined : line.replaceAll(/ +\\ +/g, ' '),
    };
  return (
    checkCharacters(line, last) ?? (last.isUnfinished ? checkUnfinished(line, last) : undefined)
  );
}

/** Recognizes root's prompt before a command, which a real comment rarely resembles. */
function checkComment(line: string): CommandFinding | undefined {
  const corrected = line.replace(/^#\s*/, '');
  const [typed = '', word = ''] = corrected.replace(/^sudo /, '').split(/\s+/);
  const program = typed === 'k' ? 'kubectl' : typed;
  const table = tableOf(program);
  const isCommand = isTool(program)
    ? word.startsWith('-') || childNamed(table, word) !== undefined
    : table.flags.length > 0 && /^$|[-/.:]\w|^(install|update)$/.test(word);
  return isCommand ? { problem: { is: 'comment' }, corrected } : undefined;
}

function checkUnfinished(line: string, { body }: LastCommand): CommandFinding | undefined {
  const marker = /<<-?\s*['"]?(\w+)/.exec(line)?.[1];
  if (marker !== undefined) {
    const isNearlyClosed =
      !body.includes(marker) &&
      body.some((each) => each.trim().toLowerCase() === marker.toLowerCase());
    return isNearlyClosed ? { problem: { is: 'unclosedDocument', marker } } : undefined;
  }
  const at = unclosedQuoteIn(line);
  // A line that ends with an opening quote or bracket starts a longer text on purpose.
  if (
    at < 0 ||
    /([ =]['"]|[{[,;]|\bdo)$/.test(line) ||
    unclosedQuoteIn([line, ...body].join(' ')) < 0
  )
    return undefined;
  const quote = line.charAt(at);
  const isLastWord = /^[ =].[^\s]*[^\s'"]$/.test(line.slice(at - 1));
  return {
    problem: { is: 'unclosedQuote', quote },
    corrected: isLastWord ? line + quote : undefined,
  };
}
