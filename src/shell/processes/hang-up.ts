/** Ends an interactive shell and its jobs when its terminal goes away. */
import type { Process } from '../../host/index.ts';
import { lastPrompts } from '../last-prompt.ts';

/** Sends SIGHUP to a process and its descendants, except disowned jobs and those under `nohup`. */
export function hangUp(root: Process): void {
  if (root.tty) root.tty.isHungUp = true;
  const foreground = new Set<Process>();
  for (const process of root.tty?.foreground ?? [])
    for (let one: Process | undefined = process; one; one = one.parent) foreground.add(one);
  const reached = new Set([root]);
  // Children follow their parents in the table.
  for (const process of root.machine.processes.values()) {
    const { parent } = process;
    if (parent === undefined || !reached.has(parent) || process.ignoredSignals.includes('SIGHUP'))
      continue;
    const jobs = lastPrompts.get(parent)?.state.jobs.all;
    const isJob = jobs?.some(({ processes }) => processes.includes(process)) ?? true;
    if (isJob || foreground.has(process)) reached.add(process);
  }
  for (const process of [...reached].toReversed()) process.kill('SIGHUP');
  // A shell that traps the signal ends too, since it has no more input.
  root.end(129, 'SIGHUP');
}
