/**
 * The start-up of a control plane component: parses its command line, checks the files that it
 * names, and logs why it cannot start. Upstream: component-base/cli/run.go.
 */
import { goQuote } from '../../lib/go/text.ts';
import type { Daemon, Files, Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { type SettingsDeclaration, parseSettingList } from '../../lib/settings.ts';
import {
  type VersionedSettings,
  settingsAt,
  settingNote,
} from '../../lib/kubernetes/release-settings.ts';
import { parseCommandLine } from './command-line.ts';
import { klog } from './klog.ts';
import { releaseOf } from './release.ts';
import { reportFeatureGates } from './feature-gates.ts';
import { commonFlagProblem } from './flag-validation.ts';
import { explainGateError, gatesProblem } from './feature-gate-validation.ts';

/** Returns a daemon that only exits with this code. */
export function exitingDaemon(process: Process, code = 1): Daemon {
  process.after(0, {});
  return { receive: () => process.end(code) };
}

/** Logs klog's "command failed" line and returns a daemon that exits. */
export function commandFailed(process: Process, problem: string): Daemon {
  klog(process, 'E', 'run.go:72', `"command failed" err=${goQuote(problem)}`);
  explainGateError(process, problem);
  return exitingDaemon(process);
}

/**
 * Returns a component's flags or, if they are invalid, a daemon that exits.
 *
 * @param showsUsage whether to print the usage before the error.
 */
export function parseStartupFlags(
  process: Process,
  versioned: VersionedSettings,
  showsUsage: boolean,
): ReadonlyMap<string, string> | Daemon {
  const release = releaseOf(process);
  const declaration = settingsAt(versioned, release);
  const flags = parseCommandLine(process.args, declaration);
  const { name } = process.program;
  if (typeof flags !== 'string') {
    const gates = flags.get('feature-gates') ?? '';
    // kube-proxy's configuration file replaces this flag.
    const isReplaced = name === 'kube-proxy' && flags.has('config');
    const problem = gatesProblem(process, isReplaced ? '' : gates) ?? commonFlagProblem(flags);
    if (problem !== undefined) return commandFailed(process, problem);
    if (flags.get('version') === undefined) {
      reportNotSimulated(process, declaration, flags);
      reportFeatureGates(process, gates);
      return flags;
    }
    process.print(`Kubernetes ${releaseOf(process)}\n`);
    return exitingDaemon(process, 0);
  }
  const word = /^unknown command (.*)$/s.exec(flags)?.[1];
  if (word !== undefined) {
    process.printError(`Error: "${name}" does not take any arguments, got [${goQuote(word)}]\n`);
    return exitingDaemon(process);
  }
  if (showsUsage) process.printError(usage(declaration));
  process.printError(`Error: ${flags}\n${settingNote(versioned, release, flags)}`);
  return exitingDaemon(process);
}

/** Lists all flags of a program. The real usage also describes each one. */
function usage({ program, simulated, notSimulated }: SettingsDeclaration): string {
  const lines = [...parseSettingList(`${simulated}\n${notSimulated}`)].map(
    ([name, { type }]) => `      --${name}${type === 'bool' ? '' : ` ${goTypes[type] ?? type}`}`,
  );
  return `Usage:\n  ${program} [flags]\n\nFlags:\n${lines.toSorted().join('\n')}\n\n`;
}

const goTypes: Readonly<Record<string, string>> = { text: 'string', list: 'strings' };

export const isFlags = (
  start: ReadonlyMap<string, string> | Daemon,
): start is ReadonlyMap<string, string> => start instanceof Map;

/**
 * Returns the error for the first file that a flag names but that does not exist.
 *
 * @param flagNames each with an optional error prefix: `audit-policy-file: loading …: `.
 */
export function missingFileError(
  files: Files,
  flags: ReadonlyMap<string, string>,
  flagNames: readonly string[],
): string | undefined {
  for (const line of flagNames) {
    const [name = '', ...prefixes] = line.split(': ');
    for (const path of (flags.get(name) ?? '').split(',')) {
      if (path === '' || files.read(path) !== undefined) continue;
      const before = prefixes.length === 0 ? '' : `${prefixes.join(': ').replaceAll('%s', path)}: `;
      const isFolder = files.stat(path)?.type === 'directory';
      if (isFolder) return `${before}read ${path}: is a directory`;
      const verb = name.endsWith('kubeconfig') ? 'stat' : 'open';
      return `${before}${verb} ${path}: no such file or directory`;
    }
  }
  return undefined;
}
