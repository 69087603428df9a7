/** The subcommands and options of `nodepool`, with its help and its completion. */
import {
  drainLimitMinutes,
  maxNodesInPool,
  maxNodesInZone,
  poolZones,
} from '../../api/node-pool.ts';
import { declaredOptions, type ParsedArgs, parseOptions } from '../../lib/flags/getopt.ts';
import { UsageError } from '../../shell/numbers.ts';

/** Each subcommand's options, as in `lib/flags/getopt.ts`. */
const subcommands = {
  status: 'wait',
  resize: 'zone= no-wait',
  autoscale: 'min= max= off scale-down-unneeded-time= scale-down-delay-after-add= no-wait',
  replace: 'no-wait',
} as const;

export type Subcommand = keyof typeof subcommands;

export const help = `nodepool manages the worker nodes of this cluster. It is Kubarium's own command:
each real provider has a different one.

Usage:
  nodepool status [--wait]             Show the pool and its machines. --wait first
                                       follows a running change to its end.
  nodepool resize N [--zone ZONE]      Set the number of nodes of the pool, or of a zone.
  nodepool autoscale --min N --max N   Let the cluster autoscaler resize the pool.
  nodepool autoscale --off             Keep the size as it is.
  nodepool replace                     Replace the nodes one by one, as an upgrade does.

Options:
  --no-wait                            Return at once. The change goes on.
  --scale-down-unneeded-time TIME      For autoscale: how long a node must be unneeded
                                       before it is removed. The default is 10m.
  --scale-down-delay-after-add TIME    For autoscale: how long no node is removed after
                                       one was added. The default is 10m.

The pool has at most ${maxNodesInPool} nodes, and ${maxNodesInZone} in each of ${poolZones.join(', ')}.
A node is drained before its machine is deleted. The drain respects
PodDisruptionBudgets and grace periods for up to ${drainLimitMinutes} minutes.
The commands change the object that "kubectl describe nodepool workers" shows.
`;

export const usageError = (message: string): UsageError =>
  new UsageError(`${message}\nTry 'nodepool --help' for more information.`, 2);

const isSubcommand = (word: string): word is Subcommand => Object.hasOwn(subcommands, word);

/** Returns the subcommand and its arguments, or undefined if the line asks for help. */
export function readCommandLine(
  args: readonly string[],
): { readonly subcommand: Subcommand; readonly words: ParsedArgs } | undefined {
  const [subcommand = 'help', ...rest] = args;
  if (subcommand === 'help' || args.some((arg) => arg === '--help' || arg === '-h'))
    return undefined;
  if (!isSubcommand(subcommand))
    throw usageError(`unknown command "${subcommand}": use status, resize, autoscale or replace`);
  const spec = { simulated: subcommands[subcommand], operand: /^-\d/ };
  const words = parseOptions(rest, spec, () => []);
  if ('problem' in words) {
    const { problem, written } = words;
    if (problem === 'missing value') throw usageError(`option ${written} needs a value`);
    if (problem === 'extra value') throw usageError(`option ${written} takes no value`);
    throw usageError(`${subcommand} has no option ${written}`);
  }
  const extra = words.operands[subcommand === 'resize' ? 1 : 0];
  if (extra !== undefined) throw usageError(`unexpected argument "${extra}"`);
  return { subcommand, words };
}

/** Returns the candidates for the last of the words that follow `nodepool`. */
export function completeNodepool(words: readonly string[]): readonly string[] {
  const [subcommand = ''] = words;
  if (words.length === 1) return Object.keys(subcommands);
  if (!isSubcommand(subcommand)) return [];
  if (words.at(-2) === '--zone') return poolZones;
  return declaredOptions({ simulated: subcommands[subcommand] }).map(
    ({ names }) => `--${names[0]}`,
  );
}
