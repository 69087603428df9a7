import type { Process } from '../host/index.ts';
import { findProgram } from '../shell/processes/find-program.ts';
import { lastPrompts } from '../shell/last-prompt.ts';
import { ShellState } from '../shell/state.ts';

/** Returns the release of the Kubernetes program that a shell would run under a name. */
export function releaseOfProgram(shell: Process, name: string): string {
  const state = lastPrompts.get(shell)?.state ?? new ShellState(shell.env, []);
  const found = findProgram(shell, state, name);
  return (
    (typeof found === 'string' ? undefined : found.program.release) ??
    shell.machine.kubernetesRelease
  );
}
