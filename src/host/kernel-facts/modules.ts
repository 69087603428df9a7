/**
 * The kernel modules that a node needs. They are listed in /proc/modules, and some add sysctls.
 *
 * Simplified (Linux): The loaded kernel modules are stored in ordinary files under /proc, which
 * root can edit.
 */
import type { Files } from '../files.ts';

export const modulesPath = '/proc/modules';

interface Module {
  readonly size: number;
  /** The modules that this one depends on. */
  readonly needs?: readonly string[];
  /** The sysctls that the module adds, as paths below /proc/sys, with their default values. */
  readonly parameters?: Readonly<Record<string, string>>;
}

/** The modules of Ubuntu's 6.8 kernel that cluster setup guides use. */
const modules: Readonly<Record<string, Module>> = {
  llc: { size: 16384 },
  stp: { size: 16384, needs: ['llc'] },
  bridge: { size: 425984, needs: ['stp', 'llc'] },
  br_netfilter: {
    size: 32768,
    needs: ['bridge'],
    parameters: {
      'net/bridge/bridge-nf-call-arptables': '1',
      'net/bridge/bridge-nf-call-ip6tables': '1',
      'net/bridge/bridge-nf-call-iptables': '1',
      'net/bridge/bridge-nf-filter-pppoe-tagged': '0',
      'net/bridge/bridge-nf-filter-vlan-tagged': '0',
      'net/bridge/bridge-nf-pass-vlan-input-dev': '0',
    },
  },
  overlay: { size: 212992 },
  nf_defrag_ipv4: { size: 12288 },
  nf_conntrack: {
    size: 200704,
    needs: ['nf_defrag_ipv4'],
    parameters: { 'net/netfilter/nf_conntrack_max': '131072' },
  },
  ip_vs: { size: 221184, needs: ['nf_conntrack'] },
  ip_vs_rr: { size: 12288, needs: ['ip_vs'] },
  ip_vs_wrr: { size: 12288, needs: ['ip_vs'] },
  ip_vs_sh: { size: 12288, needs: ['ip_vs'] },
  ip_tables: { size: 32768 },
  vxlan: { size: 155648 },
  nbd: { size: 65536 },
  rbd: { size: 126976 },
  nfs: { size: 569344 },
};

/** Returns the names of the loaded modules, most recent first. */
export const loadedModules = (files: Files): readonly string[] =>
  (files.read(modulesPath) ?? '')
    .split('\n')
    .map((line) => line.split(' ')[0] ?? '')
    .filter(Boolean);

/** Dashes and underscores are equivalent in module names. */
const canonicalName = (name: string): string => name.replaceAll('-', '_');

/** Loads a module and its dependencies. Returns false if there is no such module. */
export function loadModule(files: Files, name: string): boolean {
  const all = modules;
  const module = all[canonicalName(name)];
  if (module === undefined) return false;
  const loaded = loadedModules(files);
  if (loaded.includes(canonicalName(name))) return true;
  for (const other of module.needs ?? []) loadModule(files, other);
  for (const [path, value] of Object.entries(module.parameters ?? {})) {
    const at = `/proc/sys/${path}`;
    files.makeDirectory(at.slice(0, at.lastIndexOf('/')));
    files.write(at, `${value}\n`);
  }
  write(files, [canonicalName(name), ...loadedModules(files)]);
  return true;
}

/** Unloads a module. Returns an error message if another module still uses it. */
export function unloadModule(files: Files, name: string): string | undefined {
  const loaded = loadedModules(files);
  const own = canonicalName(name);
  const users = usersOf(own, loaded);
  if (users.length > 0) return `modprobe: FATAL: Module ${own} is in use by: ${users.join(' ')}`;
  for (const path of Object.keys(modules[own]?.parameters ?? {})) {
    files.remove(`/proc/sys/${path.slice(0, path.lastIndexOf('/'))}`);
  }
  write(
    files,
    loaded.filter((other) => other !== own),
  );
  return undefined;
}

const usersOf = (name: string, loaded: readonly string[]): readonly string[] =>
  loaded.filter((other) => modules[other]?.needs?.includes(name));

function write(files: Files, loaded: readonly string[]): void {
  const lines = loaded.map((name, i) => {
    const users = usersOf(name, loaded);
    const by = users.length === 0 ? '-' : `${users.join(',')},`;
    const address = `0xffffffffc0${(0x10_00 * (loaded.length - i)).toString(16).padStart(6, '0')}`;
    return `${name} ${modules[name]?.size ?? 0} ${users.length} ${by} Live ${address}\n`;
  });
  files.write(modulesPath, lines.join(''));
}
