/** The files of a server that describe the system or are written by its log daemon. */
import { formatMicroTime } from '../../kernel/calendar.ts';
import { formatSender, fromKernel } from '../systemd/journal-format.ts';
import type { Machine } from '../machine.ts';
import { machineIdOf } from '../kernel-facts/machine-id.ts';
import type { JournalLine } from '../systemd/service.ts';
import { systemdOf } from '../systemd/systemd-manager.ts';
import { journalTime } from '../systemd/systemd-text.ts';

/**
 * Returns some lines of the journal as rsyslog writes them.
 *
 * Simplified (Other commands): `/var/log/syslog` and `/var/log/messages` have the lines that the
 * journal still has. They are never rotated.
 */
function syslogText(
  machine: Machine,
  isRedHat: boolean,
  isWanted: (source: string) => boolean,
): string {
  const format = ({ time, source, pid, text }: JournalLine): string => {
    const when = isRedHat ? journalTime(time) : formatMicroTime(time).replace('Z', '+00:00');
    return `${when} ${machine.name} ${formatSender(source, pid)}: ${text}\n`;
  };
  return [...(systemdOf(machine)?.services.values() ?? [])]
    .flatMap(({ journal }) => journal)
    .concat(machine.kernelLog.lines.map(fromKernel))
    .filter(({ source }) => isWanted(source))
    .sort((a, b) => a.time - b.time)
    .map(format)
    .join('');
}

/** Creates the files, whose contents are computed when they are read, and the legacy links. */
export function installSystemFiles(machine: Machine): void {
  const { files } = machine;
  const isRedHat = files.stat('/etc/redhat-release') !== undefined;
  files.generate(`/var/log/${isRedHat ? 'messages' : 'syslog'}`, () =>
    syslogText(machine, isRedHat, (source) => source !== 'sshd'),
  );
  files.generate(`/var/log/${isRedHat ? 'secure' : 'auth.log'}`, () =>
    syslogText(machine, isRedHat, (source) => source === 'sshd'),
  );
  files.generate('/etc/machine-id', () => `${machineIdOf(machine.description)}\n`);
  files.link('/var/run', '/run');
  files.makeDirectory('/lib');
  files.link('/lib/systemd', '/usr/lib/systemd');
  for (const path of ['/srv', '/var/tmp']) files.makeDirectory(path);
  if (isRedHat) return;
  files.generate('/var/log/kern.log', () =>
    syslogText(machine, false, (source) => source === 'kernel'),
  );
  files.generate('/etc/issue', () => 'Ubuntu 24.04.2 LTS \\n \\l\n\n');
  files.generate(
    '/etc/lsb-release',
    () =>
      'DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=24.04\nDISTRIB_CODENAME=noble\nDISTRIB_DESCRIPTION="Ubuntu 24.04.2 LTS"\n',
  );
}
