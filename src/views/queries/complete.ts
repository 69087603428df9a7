/**
 * Tab completion for commands, paths, kubectl and Docker. It only reads the world and runs no process, so
 * it does not change the history.
 */
import { npmCommandNames } from '../../images/node/npm/program.ts';
import { type Machine, type Process, defaultPath, normalizePath } from '../../host/index.ts';
import { runtimeOf } from '../../host/runtime/runtime.ts';
import { builtins } from '../../shell/builtins/builtins.ts';
import { completeDocker } from '../../programs/docker/complete.ts';
import { completeNodepool } from '../../programs/nodepool/command-line.ts';
import type { ApiObject } from '../../api/object.ts';
import { completeKubectl } from './complete-kubectl.ts';
import type { Completion } from '../../lib/terminal/tab-completion.ts';

/** The maximum number of candidates returned. */
const maxCandidates = 200;

/** Completes a line for a machine's shell. `objects` are the objects that a command may name. */
export function completeOn(
  machine: Machine,
  objects: Iterable<ApiObject>,
  line: string,
  cursor: number,
  terminal = '',
): Completion {
  return completeIn(shellIn(machine, terminal) ?? shellOf(machine), objects, line, cursor);
}

/** Completes a line for the newest shell that waits at its prompt in a Pod, given as `default/web`. */
export function completeInPod(machines: Iterable<Machine>, pod: string, line: string): Completion {
  const shells = [...machines].flatMap((machine) =>
    [...machine.processes.values()].filter(({ hasJobControl, tty, container = '' }) => {
      if (!hasJobControl || tty?.isAtPrompt !== true) return false;
      const sandbox = runtimeOf(machine)?.containers.get(container)?.sandbox.config;
      return sandbox !== undefined && `${sandbox.namespace}/${sandbox.name}` === pod;
    }),
  );
  return completeIn(shells.at(-1), [], line, line.length);
}

function completeIn(
  shell: Process | undefined,
  objects: Iterable<ApiObject>,
  line: string,
  cursor: number,
): Completion {
  const typed = line.slice(0, cursor);
  const words = simpleCommand(typed);
  const word = words.at(-1) ?? '';
  const found = shell === undefined ? [] : choices(shell, objects, words);
  const candidates = [...new Set(found)].filter((each) => each.startsWith(word)).toSorted();
  return { from: cursor - word.length, candidates: candidates.slice(0, maxCandidates) };
}

/** Whether a line can name API objects. Only then does the caller need to pass them. */
export const namesObjects = (line: string): boolean => /\b(k|kubectl)\s/.test(line);

/** Returns a terminal's machine: `worker-1` for `worker-1/1`, otherwise the workstation. */
export function machineOfTerminal(
  machines: readonly { readonly name: string; readonly role: string }[],
  terminal: string,
): string {
  const name = terminal.split('/')[0];
  const found = machines.find((each) => each.name === name);
  return (found ?? machines.find(({ role }) => role === 'workstation'))?.name ?? '';
}

/** Returns all candidates for the last word. */
function choices(
  shell: Process,
  objects: Iterable<ApiObject>,
  words: readonly string[],
): readonly string[] {
  const word = words.at(-1) ?? '';
  const command = words[0] ?? '';
  if (words.length === 1) {
    return word.includes('/') ? paths(shell, word) : [...commandNames(shell), ...aliases];
  }
  if (command === 'kubectl' || command === 'k') {
    const offer = completeKubectl(shell, objects, words.slice(1));
    return offer === 'paths' ? paths(shell, word) : offer;
  }
  if (command === 'docker' || command === 'podman')
    return completeDocker(shell, command, words.slice(1)) ?? paths(shell, word);
  if (command === 'nodepool') return completeNodepool(words.slice(1));
  if (command === 'npm' && words.length === 2) return npmCommandNames;
  // In `if=FILE` and `--file=FILE`, the path follows the equals sign.
  const at = word.lastIndexOf('=') + 1;
  return paths(shell, word.slice(at)).map((path) => word.slice(0, at) + path);
}

/** Aliases of the console's .bashrc. */
const aliases = ['k', 'll'];

/** Words that may precede a command. */
const prefixes = new Set(['sudo', 'time', 'watch', 'exec', 'then', 'do', 'else', '!', 'xargs']);

/** Returns the words of the line's last simple command. The last word may be empty. */
export function simpleCommand(typed: string): readonly string[] {
  let words: string[] = [];
  let word = '';
  let quote = '';
  for (const character of typed) {
    if (quote !== '') {
      if (character === quote) quote = '';
      else word += character;
    } else if (character === '"' || character === "'") quote = character;
    else if (/[\s<>]/.test(character)) {
      if (word !== '') words.push(word);
      word = '';
      // A redirection is followed by a path, which is completed like any operand.
      if (/[<>]/.test(character) && words.length === 0) words.push('');
    } else if (/[|;&(]/.test(character)) {
      words = [];
      word = '';
    } else word += character;
    if (words.length === 1 && (prefixes.has(words[0] ?? '') || isAssignment(words[0]))) words = [];
  }
  return [...words, word];
}

const isAssignment = (word: string | undefined): boolean => /^\w+=/.test(word ?? '');

/** Returns the innermost of a machine's shells that a terminal shows. */
const shellIn = (machine: Machine, terminal: string): Process | undefined =>
  [...machine.processes.values()].findLast(
    ({ hasJobControl, tty }) => hasJobControl && tty?.screen === terminal,
  );

/** Returns a machine's interactive shell, preferably one at a prompt. */
function shellOf(machine: Machine): Process | undefined {
  if (!machine.isOn) return undefined;
  const shells = [...machine.processes.values()].filter(
    ({ args, tty }) => args[0] === '-bash' && tty !== undefined,
  );
  const login = shells.find(({ tty }) => tty?.isAtPrompt === true) ?? shells[0];
  // After `sudo -i` or `su`, an inner shell reads the line.
  const inner = [...machine.processes.values()].findLast(
    ({ hasJobControl, tty, container }) =>
      hasJobControl && tty === login?.tty && container === undefined,
  );
  return inner ?? login;
}

function commandNames(shell: Process): string[] {
  const places = (shell.env['PATH'] ?? defaultPath).split(':');
  const programs = places.flatMap((place) => shell.files.list(place) ?? []);
  return [...Object.keys(builtins), ...programs];
}

/** Returns the paths that complete a word. Directories end with a slash. */
function paths(shell: Process, word: string): string[] {
  const at = word.lastIndexOf('/') + 1;
  const typedDirectory = word.slice(0, at);
  const home = shell.env['HOME'] ?? '/root';
  const directory = normalizePath(typedDirectory.replace(/^~(?=\/)/, home) || '.', shell.cwd);
  const names = shell.files.list(directory) ?? [];
  const showsHidden = word.slice(at).startsWith('.');
  return names
    .filter((name) => showsHidden || !name.startsWith('.'))
    .map((name) => {
      const isDirectory = shell.files.stat(`${directory}/${name}`)?.type === 'directory';
      return `${typedDirectory}${name}${isDirectory ? '/' : ''}`;
    });
}
