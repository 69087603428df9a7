/**
 * Kernel parameters (sysctls): the files below /proc/sys, and the configuration applied at boot.
 */
import type { Files } from '../files/files.ts';
import { defaultParameters } from './default-parameters.ts';

/** Returns the path of a parameter such as `net.ipv4.ip_forward` or `net/ipv4/ip_forward`. */
export const parameterPath = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`;

/** Returns the other name of a parameter that has two. */
const aliasOf = (name: string): string | undefined =>
  ({
    'net.nf_conntrack_max': 'net.netfilter.nf_conntrack_max',
    'net.netfilter.nf_conntrack_max': 'net.nf_conntrack_max',
    'net.ipv4.ip_forward': 'net.ipv4.conf.all.forwarding',
    'net.ipv4.conf.all.forwarding': 'net.ipv4.ip_forward',
  })[name];

/** Sets a parameter. Returns false if the kernel has no such parameter. */
export function setParameter(files: Files, name: string, value: string): boolean {
  const path = parameterPath(name);
  if (files.read(path) === undefined) return false;
  files.write(path, `${value}\n`);
  const alias = aliasOf(name.replaceAll('/', '.'));
  if (alias !== undefined) files.write(parameterPath(alias), `${value}\n`);
  return true;
}

/** Parses the `name = value` lines of a configuration file. A leading `-` (may fail) is dropped. */
export function readParameters(text: string): readonly (readonly [string, string])[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !/^([#;]|$)/.test(line) && line.includes('='))
    .map((line) => {
      const equals = line.indexOf('=');
      const name = line.slice(0, equals).trim().replace(/^-/, '').replaceAll('/', '.');
      return [name, line.slice(equals + 1).trim()] as const;
    });
}

/** The files that are read at boot and by `sysctl --system`, in order; /etc/sysctl.conf is the last. */
export function parameterFiles(files: Files): readonly string[] {
  const byName = new Map<string, string>();
  for (const place of ['/etc', '/run', '/usr/local/lib', '/usr/lib']) {
    const folder = `${place}/sysctl.d`;
    for (const name of files.list(folder) ?? []) {
      if (name.endsWith('.conf') && !byName.has(name)) byName.set(name, `${folder}/${name}`);
    }
  }
  const ordered = [...byName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, path]) => path);
  return [...ordered, '/etc/sysctl.conf'].filter((path) => files.read(path) !== undefined);
}

/** Returns a parameter's value at boot, which is also its value in a new network namespace. */
export const defaultParameter = (name: string): string | undefined => defaultParameters.get(name);

/** Creates those of the parameters that do not exist yet. */
export function addParameters(files: Files, parameters: ReadonlyMap<string, string>): void {
  for (const [name, value] of parameters) {
    const path = parameterPath(name);
    if (files.read(path) !== undefined) continue;
    const alias = aliasOf(name);
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    files.write(path, (alias && files.read(parameterPath(alias))) || `${value}\n`);
  }
}

/** Creates the kernel's own parameters. The nodes of a finished cluster get them on first use. */
export function startParameters(files: Files): void {
  if (files.read(parameterPath('kernel.ostype')) === undefined)
    addParameters(files, defaultParameters);
}

/** Whether a network parameter would change a real IPv4 network, but only stores its value here. */
export const isInertParameter = (name: string): boolean =>
  /^net.(core|ipv4|netfilter)/.test(name) &&
  !/(ip_forward|all.forwarding|icmp_echo_ignore_all|ping_group_range|ip_unprivileged_port_start)$/.test(
    name,
  );
