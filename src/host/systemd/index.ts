/** systemd: units that start at boot and restart on failure, their journals, and its commands. */
import { journalctl } from './journalctl.ts';
import type { Program } from '../processes/program.ts';
import { shutdownPrograms } from './shutdown.ts';
import { serviceCommand, systemctl } from './systemctl.ts';

export { installSystemd, Systemd, systemdOf } from './systemd-manager.ts';
export type { JournalLine, Service } from './service.ts';
export type { Unit } from './unit.ts';
export { packagedUnits, setUnitEnabled } from './unit-file.ts';

/** The commands to install on every machine that has systemd. */
export const systemdPrograms: readonly Program[] = [
  systemctl,
  serviceCommand,
  journalctl,
  ...shutdownPrograms,
];
