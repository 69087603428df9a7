/**
 * Builds the command tree from the outline, and finds a command line's command. Follows
 * spf13/cobra.
 */
import { byLetter, takesValue } from '../../../lib/flags/flags.ts';
import { allFlags } from './flags.ts';
import { outline } from './outline.ts';

/** A command, a phase, or a group of either. */
export interface Command {
  readonly name: string;
  /** `kubeadm token create`. */
  readonly path: string;
  /** The argument as shown in help; undefined if the command takes none. */
  readonly argument?: string | undefined;
  readonly summary: string;
  readonly flags: string[];
  readonly below: Command[];
}

/** Returns the phases of a command, if it has any. */
export const phasesBelow = ({ below }: Command): readonly Command[] | undefined =>
  below.find(({ name }) => name === 'phase')?.below;

/** Whether a command only groups subcommands. */
export const isGroup = (command: Command): boolean =>
  command.below.length > 0 && phasesBelow(command) === undefined;

/** Returns the root command, `kubeadm`. */
export function commandTree(release: string): Command {
  const summary =
    'Set up a Kubernetes cluster: run "kubeadm init" on the first machine, and "kubeadm join" on the others';
  const root: Command = { name: 'kubeadm', path: 'kubeadm', summary, flags: [], below: [] };
  const ancestors = [root];
  for (const line of outline(release).trim().split('\n')) {
    const [, indent = '', name, argument, text = ''] =
      /^( *)([a-z.-]+)(?: (\S+))?: (.*)/.exec(line) ?? [];
    if (name === undefined) {
      ancestors.at(-1)?.flags.push(...line.trim().split(' ').slice(1));
      continue;
    }
    ancestors.length = indent.length / 2 + 1;
    const parent = ancestors.at(-1) ?? root;
    const flags = name === 'phase' ? [] : [...parent.flags];
    const command = {
      name,
      path: `${parent.path} ${name}`,
      argument,
      summary: text,
      flags,
      below: [],
    };
    parent.below.push(command);
    ancestors.push(command);
  }
  return root;
}

/** Returns the deepest command that the arguments name. Flags may appear between them. */
export function findCommand(words: readonly string[], release: string): Command {
  const table = allFlags();
  let command = commandTree(release);
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (word.startsWith('-')) {
      const flag = table[byLetter(table, word.slice(1)) ?? word.slice(2)];
      if (flag !== undefined && takesValue(flag)) at += 1;
      continue;
    }
    const next = command.below.find(({ name }) => name === word);
    if (next === undefined) break;
    command = next;
  }
  return command;
}
