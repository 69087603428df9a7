/** The outline as a tree, and the way down it that a command line takes. Follows spf13/cobra. */
import { byLetter, takesValue } from '../../../lib/flags.ts';
import { allFlags } from './flags.ts';
import { outline } from './outline.ts';

/** A command, a phase, or a group of either. */
export interface Command {
  readonly name: string;
  /** `kubeadm token create`. */
  readonly path: string;
  /** What may follow it, as help shows that; undefined where nothing may. */
  readonly argument?: string | undefined;
  readonly summary: string;
  readonly flags: string[];
  readonly below: Command[];
}

/** The phases of a command; undefined where it has none. */
export const phasesBelow = ({ below }: Command): readonly Command[] | undefined =>
  below.find(({ name }) => name === 'phase')?.below;

/** It does nothing by itself. */
export const isGroup = (command: Command): boolean =>
  command.below.length > 0 && phasesBelow(command) === undefined;

/** `kubeadm` itself. */
export function commandTree(): Command {
  const summary =
    'Make a Kubernetes cluster: "kubeadm init" on its first machine, "kubeadm join" on the others';
  const root: Command = { name: 'kubeadm', path: 'kubeadm', summary, flags: [], below: [] };
  const way = [root];
  for (const line of outline().trim().split('\n')) {
    const [, indent = '', name, argument, text = ''] =
      /^( *)([a-z.-]+)(?: (\S+))?: (.*)/.exec(line) ?? [];
    if (name === undefined) {
      way.at(-1)?.flags.push(...line.trim().split(' ').slice(1));
      continue;
    }
    way.length = indent.length / 2 + 1;
    const parent = way.at(-1) ?? root;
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
    way.push(command);
  }
  return root;
}

/** The deepest command that the words name; flags may stand between them. */
export function findCommand(words: readonly string[]): Command {
  const table = allFlags();
  let command = commandTree();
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
