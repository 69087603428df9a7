/** Files and directories that a command does not find. */
import type { Pod } from '../../../api/types.gen.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { isNode } from '../../../world/definition.ts';
import { partOf, replaceSpan, type Word } from '../command-line.ts';
import {
  type CommandFinding,
  errorOf,
  type Invocation,
  isDestructive,
  readPath,
  respell,
} from '../invocation.ts';
import { objectsOf, scopeOf } from '../kubectl-scope.ts';
import type { ShellAddress } from '../shell-reader.ts';
import { isTool } from '../tool-tables.ts';
import { isOnLaptop } from './machines.ts';

const missingFile =
  /no such file or directory|the path ".*" does not exist|path ".*" not found|can't cd to/i;
const fileFlags =
  /^(filename|kustomize|values|file|from-file|from-env-file|env-file|patch-file|cert|key|config|kubeconfig)$/;

export async function checkFiles(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { last, line, flags, isCorrected, program, outer, shell } = invocation;
  const errors = last.hasFailed
    ? last.output.split('\n').filter((each) => missingFile.test(each))
    : [];
  const mentioned = new Set(errors.flatMap((each) => each.split(/[\s"':‘’]+/)));
  // The directory is known only as it is now, and not for a login over ssh.
  const knowsDirectory = outer === undefined && (program === 'cd' || !/\bcd /.test(line));
  for (const word of pathsOf(invocation)) {
    const { text } = word;
    // A journal's lines name the host, and may report a missing file.
    if (program === 'ssh' && word === invocation.args[0]) continue;
    if (!word.isLiteral || /^-|^$|:|,/.test(text) || !(knowsDirectory || text.startsWith('/')))
      continue;
    const isInput =
      isCorrected && flags.some(({ name, value }) => name === 'filename' && value?.to === word.to);
    const isMentioned =
      mentioned.has(text) ||
      (text.startsWith('~/') && errors.some((each) => each.includes(text.slice(1))));
    const facts = isInput || isMentioned ? await readPath(invocation, text) : undefined;
    if (facts === undefined || facts.exists) continue;
    const remote = await findInCluster(invocation, text);
    if (remote !== undefined) return remote;
    const { similar, elsewhere, cwd } = facts;
    const mayGuess = !isDestructive(invocation);
    if (similar !== undefined && isPlain(similar) && (mayGuess || nearMiss(text, [similar], true)))
      return respell(invocation, 'file', word, similar);
    // The last argument of `mv` or `cp` is not meant to exist, and often has the source's name.
    const isTarget = /^(mv|cp)$/.test(program) && word === invocation.args.at(-1);
    if (elsewhere !== undefined && isPlain(elsewhere) && !isTarget)
      return {
        problem: { is: 'fileElsewhere', path: text, found: elsewhere },
        corrected: mayGuess ? replaceSpan(line, word, elsewhere) : undefined,
        revealsState: elsewhere.startsWith('/') && !isOnLaptop(invocation),
      };
    // Looking for a file that may be gone is a normal experiment.
    if (
      shell.isContainer ||
      !(isTool(program) || (/^(mv|cp)$/.test(program) && !isTarget) || /^[^/]+$/.test(text))
    )
      continue;
    const isRelative = !/^[/~]/.test(text);
    return {
      problem: { is: 'noFile', path: text, directory: isRelative ? cwd : undefined },
      next: isRelative ? 'ls' : undefined,
    };
  }
  return undefined;
}

export async function checkGitDirectory(
  invocation: Invocation,
): Promise<CommandFinding | undefined> {
  if (!errorOf(invocation, /not a git repository/)) return undefined;
  const folder = (await readPath(invocation, '.git'))?.elsewhere?.replace(/\/\.git$/, '');
  return {
    problem: { is: 'outsideRepository' },
    corrected: folder && isPlain(folder) ? `cd ${folder} && ${invocation.line}` : undefined,
    isFinal: true,
  };
}

/** The most Pods, and the most nodes, in which a file is looked for. */
const maxSearched = 8;

/** Looks on the nodes and in the Pods for an absolute path that the laptop does not have. */
async function findInCluster(
  invocation: Invocation,
  path: string,
): Promise<CommandFinding | undefined> {
  const { world } = invocation;
  if (!isOnLaptop(invocation) || !path.startsWith('/')) return undefined;
  const hasFile = async (address: ShellAddress): Promise<boolean> =>
    (await readPath({ ...invocation, address }, path))?.exists === true;
  const isWellKnown = /^\/(etc|var\/lib)\/(kube|etcd|cni|containerd)/.test(path);
  const machines: string[] = [];
  for (const { name: machine } of world.observer.descriptions.filter(isNode).slice(0, maxSearched))
    if (await hasFile({ machine })) machines.push(machine);
  if (machines.length > 0)
    return { problem: { is: 'fileOnNode', path, machines }, revealsState: !isWellKnown };
  const scope = scopeOf(invocation);
  for (const pod of scope ? objectsOf<Pod>(scope, 'Pod').slice(0, maxSearched) : []) {
    const machine = world.observer.forCluster(scope?.clusterName).machineOf(pod);
    for (const { containerID } of pod.status?.containerStatuses ?? []) {
      const containerId = containerID?.split('//')[1];
      if (containerId && (await hasFile({ machine, containerId })))
        return { problem: { is: 'fileInPod', path, pod: pod.metadata.name }, revealsState: true };
    }
  }
  return undefined;
}

/** Whether a path can be put into a command without quotes. */
const isPlain = (path: string): boolean => /^[\p{L}\d_./~-]+$/u.test(path);

function pathsOf({ program, programWord, verb, flags, args, line }: Invocation): readonly Word[] {
  if (!isTool(program)) return programWord.text.includes('/') ? [programWord, ...args] : args;
  const values = flags.flatMap(({ name, value }) =>
    value && fileFlags.test(name) ? [partOf(line, value, value.text.indexOf('=') + 1)] : [],
  );
  return program === 'helm' || /build|kustomize/.test(verb) ? [...values, ...args] : values;
}
