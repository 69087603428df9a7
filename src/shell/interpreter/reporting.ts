/** The shell's own output: the prefix of error messages, `set -x` and `time`. */
import type { Process } from '../../host/index.ts';
import type { ShellState } from '../state.ts';
import { singleQuoted } from '../expansion/expand.ts';

/**
 * Returns the prefix of an error message. bash, dash and ash each show a script's line differently.
 */
export function errorPrefix({ args, files }: Process, state: ShellState): string {
  const { isBash, isInteractive, line, parameters } = state;
  const [called = 'sh'] = args;
  // The name of a login shell, and of its subshells, starts with a dash.
  if (isInteractive) return called.replace(isBash ? /^.*\// : /^-|^.*\//, '');
  const file = state.variables.get('BASH_SOURCE');
  const name = file ?? parameters[0] ?? called;
  if (!isBash && files.stat('/etc/debian_version') !== undefined) return `${name}: ${line}`;
  return isBash || file !== undefined ? `${name}: line ${line}` : name;
}

/** Formats a word for `set -x`, with quotes if the shell would need them. */
export function quoteForTrace(word: string): string {
  const [, name = '', value = ''] = /^(\w+=)?([^]*)$/.exec(word) ?? [];
  return word === '' || /[\s"#$&'()*;<>?\\`{|}]/.test(value) ? name + singleQuoted(value) : word;
}

/** Formats the output of `time`. CPU time is not simulated, so it is always zero. */
export const formatTimes = (ms: number): string =>
  `\nreal\t${Math.floor(ms / 60_000)}m${((ms / 1000) % 60).toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`;
