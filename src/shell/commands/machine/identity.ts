/** `hostnamectl` and `timedatectl` (systemd 255), and `lsb_release`. */
import { hypervisor } from '../../../host/kernel-facts/hypervisor.ts';
import type { Process } from '../../../host/index.ts';
import { kernelRelease } from '../../../host/kernel-facts/index.ts';
import { command, failWith, notSimulatedError } from '../../command.ts';
import { formatDate } from '../date-format.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import {
  linkedZoneName,
  localZoneOf,
  localZonePath,
  zoneDirectory,
} from '../../../host/processes/local-time.ts';
import { zoneNames } from '../../../lib/time-zones.ts';

const valueIn = ({ files }: Process, path: string, name: string): string | undefined =>
  new RegExp(`^${name}="?([^"\\n]*)`, 'm').exec(files.read(path) ?? '')?.[1];

const osReleaseField = (process: Process, name: string) =>
  valueIn(process, '/etc/os-release', name);

const hostnamectl = command(
  'hostnamectl',
  { simulated: 'pretty static transient', noEffect: 'no-ask-password no-pager' },
  function* (process, { operands: words, has }) {
    const { files } = process;

    const [verb = 'status', name] = words;
    const current = files.read('/etc/hostname')?.trim() ?? process.machine.name;
    const pretty =
      /^PRETTY_HOSTNAME="?([^"\n]*)/m.exec(files.read('/etc/machine-info') ?? '')?.[1] ?? '';
    if (verb === 'status' && ['pretty', 'static', 'transient'].some(has)) {
      process.print(`${has('pretty') ? pretty : current}\n`);
      return 0;
    }
    if (/^(set-)?(icon-name|chassis|deployment|location)$/.test(verb))
      throw notSimulatedError(verb);
    if (verb === 'status') {
      const id = files.read('/sys/class/dmi/id/product_uuid')?.trim().replaceAll('-', '');
      process.print(
        ` Static hostname: ${current}\n       Icon name: computer-vm\n         Chassis: vm 🖴\n` +
          (id === undefined ? '' : `      Machine ID: ${id}\n`) +
          `  Virtualization: ${hypervisor.id}\nOperating System: ${osReleaseField(process, 'PRETTY_NAME')}\n` +
          `          Kernel: Linux ${kernelRelease(files)}\n    Architecture: x86-64\n` +
          ` Hardware Vendor: ${hypervisor.vendor}\n  Hardware Model: ${hypervisor.model}\n`,
      );
      return 0;
    }
    if (verb !== 'set-hostname' && verb !== 'hostname') {
      process.printError(`Unknown command verb ${verb}.\n`);
      return 1;
    }
    if (name === undefined) {
      if (verb === 'hostname') process.print(`${current}\n`);
      else process.printError('Too few arguments.\n');
      return verb === 'hostname' ? 0 : 1;
    }
    if (!claimRoot(process)) {
      process.printError('Could not set static hostname: Interactive authentication required.\n');
      return 1;
    }
    if (has('pretty')) files.write('/etc/machine-info', `PRETTY_HOSTNAME="${name}"\n`);
    if (has('transient') && !has('static'))
      process.printError(
        'Hint: static hostname is already set, so the specified transient hostname will not be used.\n',
      );
    if ((has('pretty') || has('transient')) && !has('static')) return 0;
    if (!/^[a-zA-Z0-9]([a-zA-Z0-9.-]{0,62}[a-zA-Z0-9])?$/.test(name)) {
      process.printError(`Could not set static hostname: Invalid static hostname '${name}'\n`);
      return 1;
    }
    files.write('/etc/hostname', `${name}\n`);
    return 0;
  },
);

function setTimeZone(process: Process, name: string): number {
  const { files } = process;
  if (!zoneNames().includes(name)) throw notSimulatedError(`the time zone '${name}'`);
  if (files.link(localZonePath, `${zoneDirectory}/${name}`) !== undefined) {
    process.printError('Failed to set time zone: Interactive authentication required.\n');
    return 1;
  }
  if (files.stat('/etc/timezone') !== undefined) files.write('/etc/timezone', `${name}\n`);
  if (!name.endsWith('UTC'))
    process.printError("kubarium: the journal and the components' logs stay in UTC\n");
  return 0;
}

const timedatectl = command(
  'timedatectl',
  { simulated: '', noEffect: 'no-ask-password no-pager' },
  function* (process, { operands }) {
    const [verb = 'status'] = operands;
    if (verb === 'set-timezone') return setTimeZone(process, operands[1] ?? '');
    if (verb === 'list-timezones') {
      process.print(`${zoneNames().toSorted().join('\n')}\n`);
      return 0;
    }
    // Guides use these settings, which are already in effect.
    if (/^(set-ntp (true|yes|on|1)|set-local-rtc 0)$/.test(operands.join(' '))) return 0;
    if (/^(show(-timesync)?|set-(time|local-rtc|ntp)|timesync-status)$/.test(verb))
      throw notSimulatedError(operands.join(' '));
    if (verb !== 'status') {
      process.printError(`Unknown command verb ${verb}.\n`);
      return 1;
    }
    const now = formatDate(process.site.clock, '%a %Y-%m-%d %H:%M:%S');
    const local = (format: string): string =>
      formatDate(process.site.clock, format, localZoneOf(process));
    process.print(
      `               Local time: ${local('%a %F %T %Z')}\n           Universal time: ${now} UTC\n` +
        `                 RTC time: ${now}\n                Time zone: ${linkedZoneName(process.files) ?? 'n/a'} (${local('%Z, %z')})\n` +
        'System clock synchronized: yes\n              NTP service: active\n' +
        '          RTC in local TZ: no\n',
    );
    return 0;
  },
);

const lsbRelease = command(
  'lsb_release',
  { simulated: 'a,all c,codename d,description i,id r,release s,short' },
  function* (process, { has, operands }) {
    if (operands.length > 0) return failWith(process, 'error: No arguments are permitted', 2);
    const rows = [
      ['i', 'Distributor ID', osReleaseField(process, 'NAME')],
      ['d', 'Description', osReleaseField(process, 'PRETTY_NAME')],
      ['r', 'Release', osReleaseField(process, 'VERSION_ID')],
      ['c', 'Codename', osReleaseField(process, 'VERSION_CODENAME')],
    ] as const;
    if (has('a') || !rows.some(([letter]) => has(letter))) {
      process.printError('No LSB modules are available.\n');
    }
    const asked = rows.filter(([letter]) => has(letter) || has('a'));
    const texts = asked.map(([, title, value]) => (has('s') ? value : `${title}:\t${value}`));
    process.print(texts.map((text) => `${text}\n`).join(''));
    return 0;
  },
);

export const identityCommands = [hostnamectl, timedatectl, lsbRelease];
