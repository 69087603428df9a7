/** Finds `# terminal N` comments that have no effect. */
import { isPair, parseDocument, visit } from 'yaml';
import { maxTerminals, parseTerminalComment } from '../../lib/terminal/terminal-name.ts';
import { isPractice } from '../exam/check/check-practice.ts';
import { challengeFile } from '../read/challenge.ts';
import { type Problem, Problems, type ReadFile } from '../read/index.ts';
import { wordsFiles } from '../read/languages.ts';
import { openText } from '../read/text.ts';

const terminalComment = /\S[ \t]+# terminal (\d+)[ \t]*(#.*)?$/m;
/** Keys whose values are a file's content or prose. */
const textKeys = new Set(['text', 'en', 'zh']);

export function checkTerminalComments(read: ReadFile, id: string): Problem[] {
  const problems: Problem[] = [];
  const check = (file: string, line: number, command: string, obstacle?: string): void => {
    const number = terminalComment.exec(command)?.[1];
    if (number === undefined || number === '1') return;
    const reason = obstacle ?? obstacleIn(command, Number(number));
    if (reason !== undefined)
      problems.push({ file, line, cause: `"# terminal ${number}" does not work here: ${reason}` });
  };
  const sources = isPractice(id)
    ? [`practice/${id}.yaml`]
    : [`${id}/lesson.yaml`, challengeFile(id)];
  for (const file of sources) {
    const text = textIn(read, file);
    visit(parseDocument(text), {
      Scalar(_, { value, comment, range }, path) {
        const keys = path.filter(isPair).map(({ key }) => String(key));
        const written = comment ? `${String(value)} #${comment}` : String(value);
        if (!terminalComment.test(written)) return;
        if (keys.some((key) => textKeys.has(key))) return;
        const line = text.slice(0, range?.[0]).split('\n').length;
        if (isPractice(id))
          check(file, line, written, 'a task has one terminal for its solutions; use &');
        else if (keys.includes('setup') || keys[0] === 'run')
          check(file, line, written, 'a setup is one script; use &');
        else if (terminalComment.test(String(value))) check(file, line, String(value).trim());
        else check(file, line, written, "put the command and its comment in 'single quotes'");
      },
    });
  }
  for (const name of Object.values(wordsFiles)) {
    const file = `${id}/${name}`;
    for (const [index, line] of textIn(read, file).split('\n').entries())
      check(file, index + 1, line.trim());
  }
  return problems;
}

/** Returns a file's text, or '' if it cannot be read, which other checks report. */
function textIn(read: ReadFile, file: string): string {
  return openText(read, file, new Problems()) ?? '';
}

/** Returns why a solution or a button cannot run a command in the terminal that it names. */
function obstacleIn(command: string, number: number): string | undefined {
  if (number < 1 || number > maxTerminals) return `the terminals are 1 to ${maxTerminals}`;
  if (command.includes('# ^C after'))
    return '"# ^C after" is for terminal 1; use `timeout 20 COMMAND`';
  return parseTerminalComment(command).terminal === number
    ? undefined
    : 'it must end a command of one line';
}
