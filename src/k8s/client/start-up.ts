/**
 * How a component of the control plane begins, or does not: it reads its command line, looks for the
 * files that it names, and says in its log why it cannot go on. Upstream: component-base/cli/run.go.
 */
import { goQuote } from '../../lib/go/text.ts';
import type { Daemon, Files, Process } from '../../host/index.ts';
import { type FlagList, readCommandLine } from './command-line.ts';
import { klog } from './klog.ts';
import { releaseOf } from './release.ts';
import { gatesProblem } from './feature-gates.ts';

/** Its last words are said: it ends with this code. */
export function ending(process: Process, code = 1): Daemon {
  process.after(0, {});
  return { receive: () => process.end(code) };
}

/** A component that cannot run, in klog's form. */
export function commandFailed(process: Process, problem: string): Daemon {
  klog(process, 'E', 'run.go:72', `"command failed" err=${goQuote(problem)}`);
  return ending(process);
}

/**
 * The flags that a component was started with; or, when it cannot be with these, how it ends.
 * @param showsUsage whether it tells all its flags before it says what is wrong with one.
 */
export function startFlags(
  process: Process,
  list: FlagList,
  showsUsage: boolean,
): ReadonlyMap<string, string> | Daemon {
  const flags = readCommandLine(process.args, list);
  const { name } = process.program;
  if (typeof flags !== 'string') {
    const gates = flags.get('feature-gates');
    const problem = gates === undefined ? undefined : gatesProblem(gates);
    if (problem !== undefined) return commandFailed(process, problem);
    if (flags.get('version') === undefined) return flags;
    process.print(`Kubernetes ${releaseOf(process)}\n`);
    return ending(process, 0);
  }
  const word = /^unknown command (.*)$/s.exec(flags)?.[1];
  if (word !== undefined) {
    process.printError(`Error: "${name}" does not take any arguments, got [${goQuote(word)}]\n`);
    return ending(process);
  }
  if (showsUsage) process.printError(usage(name, list));
  process.printError(`Error: ${flags}\n`);
  return ending(process);
}

/** All flags of a program; the real one has a sentence on each. */
function usage(program: string, { usual, all }: FlagList): string {
  const lines = `${usual}\n${all()}`.split('\n').flatMap((line) => {
    const [type = '', ...names] = line.split(' ');
    return names.map(
      (name) => `      --${name}${type === 'bool' ? '' : ` ${goTypes[type] ?? type}`}`,
    );
  });
  return `Usage:\n  ${program} [flags]\n\nFlags:\n${lines.toSorted().join('\n')}\n\n`;
}

const goTypes: Readonly<Record<string, string>> = { text: 'string', list: 'strings' };

export const isFlags = (
  start: ReadonlyMap<string, string> | Daemon,
): start is ReadonlyMap<string, string> => start instanceof Map;

/**
 * What is said of the first file that is named and not there; undefined when all are.
 * @param flagNames each perhaps with what is said before it: `audit-policy-file: loading …: `.
 */
export function missingFile(
  files: Files,
  flags: ReadonlyMap<string, string>,
  flagNames: readonly string[],
): string | undefined {
  for (const line of flagNames) {
    const [name = '', ...said] = line.split(': ');
    for (const path of (flags.get(name) ?? '').split(',')) {
      if (path === '' || files.read(path) !== undefined) continue;
      const before = said.length === 0 ? '' : `${said.join(': ').replaceAll('%s', path)}: `;
      const isFolder = files.stat(path)?.type === 'directory';
      if (isFolder) return `${before}read ${path}: is a directory`;
      const verb = name.endsWith('kubeconfig') ? 'stat' : 'open';
      return `${before}${verb} ${path}: no such file or directory`;
    }
  }
  return undefined;
}
