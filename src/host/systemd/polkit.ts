/**
 * systemd's answers to a user who is not root.
 *
 * Simplified (Linux): Without `sudo`, `systemctl` fails at once. On a terminal, the real one first
 * asks for an administrator's password.
 */
import { isRestricted } from '../permissions/privileges.ts';
import type { Process } from '../processes/process.ts';

const failures: ReadonlyMap<string, string> = new Map([
  ['daemon-reload', 'Reload daemon failed'],
  ['enable', 'Failed to enable unit'],
  ['disable', 'Failed to disable unit'],
  ['mask', 'Failed to mask unit'],
  ['unmask', 'Failed to unmask unit'],
  ['reboot', 'Call to Reboot failed'],
  ['poweroff', 'Call to PowerOff failed'],
  ['halt', 'Call to Halt failed'],
]);

/** Prints that a verb of systemctl needs root. Returns the exit code. */
export function refuseUnauthorized(
  process: Process,
  verb: string,
  names: readonly string[] = [],
): number {
  const units = names.map((name) => ` ${name.replace(/(\.service)?$/, '.service')}`).join('');
  // Without strict permissions, all verbs have the short form that stored sessions contain.
  const isExact = isRestricted(process);
  const failure = (isExact ? failures.get(verb) : undefined) ?? `Failed to ${verb}${units}`;
  process.printError(`${failure}: Interactive authentication required.\n`);
  if (isExact && /start$|^stop$|^reload$/.test(verb))
    process.printError(`See system logs and 'systemctl status${units}' for details.\n`);
  return 1;
}
