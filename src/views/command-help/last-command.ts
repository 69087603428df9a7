/** Finds a terminal's last command, also in a shell that `ssh` or `kubectl exec` has opened. */
import type { ObservedWorld } from '../observed-world.ts';
import { machineOfTerminal } from '../queries/complete.ts';
import type { WaitingShell } from './shell-reader.ts';
import { withoutSimplifications } from '../../lib/notes/format.ts';

export interface LastCommand extends WaitingShell {
  /** The first line, with the lines that backslashes join to it. */
  readonly line: string;
  /** The further lines, such as those of a here-document. */
  readonly body: readonly string[];
  readonly output: string;
  /** The terminal's text before the command. */
  readonly earlier: string;
  /** Whether the command, or one of a pipeline or list, printed an error. */
  readonly hasFailed: boolean;
}

/** Limits on the text that the rules search. */
const maxLine = 2000;
const maxOutput = 20_000;
// oxlint-disable-next-line no-control-regex
const escapes = /\x1b\[[0-9;?]*[A-Za-z]|\r/g;
export const errorLine =
  /^(error\b|unknown |FATA|E: |The .* (is invalid|was refused)|No help topic|Failed to |Unit .* found|(-?bash|(\/bin\/)?sh|sudo|ssh|curl|wget|docker|cat|ls|grep): )/im;
/** The end of an inner shell. Its errors have been explained at its own prompts. */
const innerShell = /[$#] (exit\b.*|logout|)\n|^Connection to \S+ closed/m;

/** Returns undefined while a command runs, and for one that was interrupted. */
export async function lastCommandOf(
  world: ObservedWorld,
  terminal: string,
): Promise<LastCommand | undefined> {
  const { text = '', isAtPrompt = false } = world.observer.terminals.find(terminal) ?? {};
  const machines = world.observer.descriptions;
  const names = isAtPrompt
    ? [machineOfTerminal(machines, terminal)]
    : machines.map(({ name }) => name);
  const details = await Promise.all(
    names.map((name) => world.queryMachine(name, { type: 'prompts' })),
  );
  const [shell] = details
    .flatMap((each) => each?.prompts ?? [])
    .filter((each) => (each.terminal ?? terminal) === terminal)
    .filter((each) => each.status === 130 || outputStart(text, each) >= 0)
    .sort((a, b) => b.at - a.at);
  // A background job prints its error after the next prompt.
  if (
    shell === undefined ||
    !(text.endsWith(shell.text) || (isAtPrompt && /&\s*$/.test(shell.typed)))
  )
    return undefined;
  const start = outputStart(text, shell);
  const [line = '', ...body] = shell.typed
    .replaceAll(/ \\\n */g, ' ')
    .trimStart()
    .split('\n');
  if (start < 0 || line === '' || line.length > maxLine) return undefined;
  const end = text.lastIndexOf(shell.text);
  const printed = text.slice(start, end) + text.slice(end + shell.text.length);
  const output = withoutSimplifications(printed.slice(-maxOutput).replaceAll(escapes, ''));
  if (innerShell.test(output) || output.includes('^C\n')) return undefined;
  const hasFailed =
    shell.status === 0 ? /[|;&]/.test(line) && errorLine.test(output) : output !== '';
  return { ...shell, line, body, output, earlier: text.slice(0, start), hasFailed };
}

/** Returns the position after the echo of a shell's last command, or -1. */
function outputStart(text: string, { typed, typedAt }: WaitingShell): number {
  const echo = `${typed.replaceAll('\n', '\n> ')}\n`;
  // The output of a background job may have come between the prompt and the echo.
  const ends = [typedAt + echo, `\n${echo}`].map((each) => {
    const at = text.lastIndexOf(each);
    return at < 0 ? -1 : at + each.length;
  });
  return Math.max(...ends);
}
