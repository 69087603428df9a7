/** `reboot`, `poweroff`, `halt` and `shutdown`, which are aliases of systemctl commands. */
import type { Process } from '../processes/process.ts';
import { type Program, sleep } from '../processes/program.ts';
import { notBooted } from './systemctl.ts';
import { type ShutdownMode, systemdOf } from './systemd-manager.ts';
import { statusTime } from './systemd-text.ts';
import { programWithOptions } from '../processes/options.ts';
import { forceShutdown } from '../kernel-facts/sysrq.ts';
import { claimRootIfStrict } from '../permissions/privileges.ts';
import { refuseUnauthorized } from './polkit.ts';
import { reportChange } from '../processes/command-tracer.ts';

function shutDown(process: Process, mode: ShutdownMode): number {
  const systemd = systemdOf(process.machine);
  if (systemd === undefined) {
    process.printError(notBooted);
    return 1;
  }
  if (!claimRootIfStrict(process))
    return refuseUnauthorized(process, mode === 'off' ? 'poweroff' : 'reboot');
  systemd.shutDown(mode);
  return 0;
}

const immediateShutdown = (name: string, mode: ShutdownMode): Program =>
  programWithOptions(
    name,
    { simulated: 'f,force p,poweroff reboot', noEffect: 'no-wall' },
    function* (process, { has }) {
      const wanted = has('p') ? 'off' : has('reboot') ? 'reboot' : mode;
      return has('f') ? forceShutdown(process, wanted) : shutDown(process, wanted);
    },
  );

const logindName = 'systemd-logind';

/** `shutdown -c` and `shutdown [-r|-h|-P] [now|+MINUTES]`. The default is in one minute. */
const shutdown = programWithOptions(
  'shutdown',
  { simulated: 'c r,reboot', noEffect: 'h H,halt no-wall P,poweroff' },
  function* (process, { operands, has }) {
    if ((has('c') || operands[0] !== 'now') && !claimRootIfStrict(process))
      return refuseUnauthorized(process, `${has('c') ? 'cancel' : 'schedule'} shutdown`);
    if (has('c')) {
      for (const other of process.machine.processes.values()) {
        if (other.program.name === logindName) other.kill('SIGKILL');
      }
      return 0;
    }
    const time = operands[0] ?? '+1';
    const minutes = time === 'now' ? 0 : Number(time.replace(/^\+/, ''));
    if (!Number.isInteger(minutes) || minutes < 0) {
      process.printError(`Failed to parse time specification: ${time}\n`);
      return 1;
    }
    const mode = has('r') ? 'reboot' : 'off';
    if (minutes === 0) return shutDown(process, mode);
    const what = mode === 'off' ? 'Shutdown' : 'Reboot';
    const at = statusTime(process.site.clock + minutes * 60_000);
    process.printError(`${what} scheduled for ${at}, use 'shutdown -c' to cancel.\n`);
    reportChange();
    process.machine.spawn({
      program: delayedShutdown(minutes, mode),
      args: [`/lib/systemd/${logindName}`],
    });
    return 0;
  },
);

/** Returns a program that waits and then shuts down. */
const delayedShutdown = (minutes: number, mode: ShutdownMode): Program => ({
  name: logindName,
  *main(process) {
    yield* sleep(minutes * 60_000);
    return shutDown(process, mode);
  },
});

export const shutdownPrograms: readonly Program[] = [
  immediateShutdown('reboot', 'reboot'),
  immediateShutdown('poweroff', 'off'),
  immediateShutdown('halt', 'off'),
  shutdown,
];
