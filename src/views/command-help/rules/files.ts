/** Files and directories that a command does not find. */
import { partOf, replaceSpan, type Word } from '../command-line.ts';
import {
  type CommandFinding,
  type Invocation,
  isDestructive,
  readPath,
  respell,
} from '../invocation.ts';
import { nearMiss } from '../near-miss.ts';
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
    if (!word.isLiteral || /^-|^$|:|,/.test(text) || !(knowsDirectory || text.startsWith('/')))
      continue;
    const isInput =
      isCorrected && flags.some(({ name, value }) => name === 'filename' && value?.to === word.to);
    const isMentioned =
      mentioned.has(text) ||
      (text.startsWith('~/') && errors.some((each) => each.includes(text.slice(1))));
    const facts = isInput || isMentioned ? await readPath(invocation, text) : undefined;
    if (facts === undefined || facts.exists) continue;
    const { similar, elsewhere, cwd } = facts;
    const mayGuess = !isDestructive(invocation);
    if (similar !== undefined && isPlain(similar) && (mayGuess || nearMiss(text, [similar], true)))
      return respell(invocation, 'file', word, similar);
    if (elsewhere !== undefined && isPlain(elsewhere))
      return {
        problem: { is: 'fileElsewhere', path: text, found: elsewhere },
        corrected: mayGuess ? replaceSpan(line, word, elsewhere) : undefined,
      };
    const machine = await nodeWith(invocation, text);
    if (machine !== undefined) return { problem: { is: 'fileOnNode', path: text, machine } };
    // Looking for a file that may be gone is a normal experiment.
    if (shell.isContainer || !(isTool(program) || /^[^/]+$/.test(text))) continue;
    const isRelative = !/^[/~]/.test(text);
    return {
      problem: { is: 'noFile', path: text, directory: isRelative ? cwd : undefined },
      next: isRelative ? 'ls' : undefined,
    };
  }
  return undefined;
}

/** Returns a node that has one of Kubernetes' files, if the command ran on the laptop. */
async function nodeWith(invocation: Invocation, path: string): Promise<string | undefined> {
  if (!isOnLaptop(invocation) || !/^\/(etc|var\/lib)\/(kube|etcd|cni|containerd)/.test(path))
    return undefined;
  const machine =
    invocation.world.definition.machines.find(({ role }) => role === 'control-plane')?.name ?? '';
  return (await readPath({ ...invocation, address: { machine } }, path))?.exists
    ? machine
    : undefined;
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
