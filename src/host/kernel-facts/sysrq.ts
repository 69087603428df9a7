/**
 * /proc/sysrq-trigger: a letter written there takes effect at once. `b` reboots, `o` powers off,
 * and `c` crashes the kernel. A node reboots after a crash, because the kubelet sets kernel.panic
 * to 10 s.
 */
import type { Machine } from '../machine.ts';
import type { Process } from '../processes/process.ts';
import { claimRoot } from '../permissions/privileges.ts';

const trigger = '/proc/sysrq-trigger';
const panicMs = 10_000;

/** Makes a machine react to writes to the trigger file. */
export function installSysrq(machine: Machine): void {
  const kernel = {
    receive({ letter }: { readonly letter: string }): void {
      if (!'bco'.includes(letter)) return;
      machine.switchOff();
      if (letter !== 'o') machine.powerUp(letter === 'c' ? panicMs : 0);
    },
  };
  let address: number | undefined;
  machine.files.watch((path) => {
    const letter = path === trigger ? machine.files.read(trigger)?.trim() : undefined;
    if (!letter || !machine.isOn) return;
    address ??= machine.site.register(kernel);
    // Act in a new event, because the writer is still running.
    machine.site.after(0, address, { letter: letter.slice(0, 1) });
  });
}

/** Powers off or reboots without stopping any service, as `reboot -f` does. Returns the exit code. */
export function forceShutdown(process: Process, mode: 'off' | 'reboot'): number {
  if (!claimRoot(process)) {
    process.printError('Must be root.\n');
    return 1;
  }
  process.machine.files.write(trigger, mode === 'off' ? 'o' : 'b');
  return 0;
}
