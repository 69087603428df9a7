/** Downloads a package, and installs or removes its files. */
import { parentOf, type Process, programIn, sleep } from '../../../../host/index.ts';
import { shippedMode } from '../../../../host/files/files.ts';
import { installSystemd, type Systemd, systemdOf } from '../../../../host/systemd/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { type InstalledPackage, recordPackage } from './database.ts';
import { archiveOf, type PackageArchive, type PackageOffer } from './lists.ts';
import type { PackageChange } from './resolver.ts';
import { installOtherPrograms, removeOtherPrograms } from '../other-programs.ts';

/** Returns the time that a download takes. */
export const downloadMs = (kilobytes: number): number => 20 + kilobytes / 8;

export function* downloadPackage(
  { site, machine }: Process,
  { name, size }: PackageOffer,
): Coroutine {
  const ms = downloadMs(size);
  site.trace({ type: 'download', machine: machine.name, name, dueAt: site.now + ms });
  yield* sleep(ms);
}

/** Writes a package's files. Existing configuration files are kept. */
export function unpackPackage(process: Process, { offer, old, isWanted }: PackageChange): void {
  const { files } = process.machine;
  const isAutomatic = old?.isAutomatic ?? !isWanted;
  recordPackage(files, offer.name, { ...offer, isHeld: false, isAutomatic });
  const { files: table, links = {}, settings, groups = [] } = archiveOf(process, offer);
  for (const [path, text] of Object.entries(table)) {
    if (path.endsWith('/')) files.makeDirectory(path);
    else if (!settings.includes(path) || files.read(path) === undefined) {
      files.makeDirectory(parentOf(path));
      files.write(path, text, shippedMode(text));
    }
  }
  for (const [path, target] of Object.entries(links)) files.link(path, target);
  installOtherPrograms(process, offer.name);
  for (const name of groups) addSystemGroup(process, name);
  systemdOf(process.machine)?.reload();
}

/** Adds a group with the highest free id below 1000, unless it exists. */
function addSystemGroup({ machine: { files } }: Process, name: string): void {
  const rows = (files.read('/etc/group') ?? '').split('\n').map((line) => line.split(':'));
  if (rows.some(([first]) => first === name)) return;
  const taken = rows.map(([, , id]) => Number(id));
  let id = 999;
  while (taken.includes(id)) id--;
  files.append('/etc/group', `${name}:x:${id}:\n`);
}

/**
 * Starts systemd on a machine without it, if that can run a package's services.
 *
 * Simplified (Linux): The laptop has systemd only once a service such as the NFS server is installed on it.
 */
function startSystemdFor(
  { machine }: Process,
  { files, units }: PackageArchive,
): Systemd | undefined {
  const programs = Object.values(files).flatMap((text) => programIn(text) ?? []);
  const canRun = units.length > 0 && programs.every((name) => machine.programs.has(name));
  return canRun ? installSystemd(machine) : undefined;
}

/**
 * Enables and starts or restarts a package's services. Returns the messages about created links.
 */
export function startUnits(process: Process, offer: PackageOffer): string {
  let output = '';
  const archive = archiveOf(process, offer);
  const { units, isOnlyEnabled } = archive;
  const systemd = systemdOf(process.machine) ?? startSystemdFor(process, archive);
  for (const name of units) {
    const service = systemd?.find(name);
    if (systemd === undefined || service === undefined) continue;
    const link = systemd.enable(service, true);
    if (isOnlyEnabled) continue;
    systemd.stop(service, () => systemd.start(service));
    if (link !== undefined) output += `Created symlink ${link} → ${service.unit.source?.path}.\n`;
  }
  return output;
}

/**
 * Stops a package's services and removes its files. Configuration files are removed only by a
 * purge.
 */
export function uninstall(process: Process, one: InstalledPackage, isPurged: boolean): void {
  const { machine } = process;
  const { files, links, units, settings } = archiveOf(process, one);
  const systemd = systemdOf(machine);
  recordPackage(machine.files, one.name, undefined);
  for (const name of units) {
    const service = systemd?.find(name);
    if (systemd === undefined || service === undefined) continue;
    systemd.stop(service, () => undefined);
    systemd.enable(service, false);
  }
  for (const path of Object.keys({ ...files, ...links })) {
    // Keep directories: they may contain other files.
    if (!path.endsWith('/') && (isPurged || !settings.includes(path))) machine.files.remove(path);
  }
  removeOtherPrograms(process, one.name);
  systemd?.reload();
}
