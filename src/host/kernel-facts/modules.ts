/**
 * The kernel modules that a node needs. They are listed in /proc/modules, and some add sysctls.
 *
 * Simplified (Linux): The loaded kernel modules are stored in ordinary files under /proc, which
 * root can edit.
 */
import type { Files } from '../files/files.ts';
import { parseParameterTable } from './default-parameters.ts';
import { addParameters, parameterPath } from './sysctl.ts';

export const modulesPath = '/proc/modules';

interface Module {
  readonly size: number;
  /** The modules that this one depends on. */
  readonly needs?: readonly string[];
  /** The directories and files that the module adds to /proc/sys, as sysctl names. */
  readonly owns?: readonly string[];
  readonly parameters?: ReadonlyMap<string, string>;
}

/** Declares modules that only appear in `lsmod`. */
const smallModules = (names: string, ...needs: string[]): Record<string, Module> =>
  Object.fromEntries(names.split(' ').map((name) => [name, { size: 12288, needs }]));

/** The modules of Ubuntu's 6.8 kernel that cluster setup guides use. */
const modules: Readonly<Record<string, Module>> = {
  llc: { size: 16384 },
  stp: { size: 16384, needs: ['llc'] },
  bridge: { size: 425984, needs: ['stp', 'llc'] },
  br_netfilter: {
    size: 32768,
    needs: ['bridge'],
    owns: ['net.bridge'],
    parameters:
      parseParameterTable(`net.bridge.bridge-nf- call-arptables=1 call-ip6tables=1 call-iptables=1
      net.bridge.bridge-nf- filter-pppoe-tagged=0 filter-vlan-tagged=0 pass-vlan-input-dev=0`),
  },
  overlay: { size: 212992 },
  nf_defrag_ipv4: { size: 12288 },
  nf_conntrack: {
    size: 200704,
    needs: ['nf_defrag_ipv4'],
    owns: ['net.netfilter', 'net.nf_conntrack_max'],
    parameters: parseParameterTable(`net. nf_conntrack_max=131072
      net.netfilter.nf_conntrack_ buckets=65536 expect_max=1024 generic_timeout=600 max=131072
      net.netfilter.nf_conntrack_ tcp_be_liberal=0 udp_timeout=30 udp_timeout_stream=120
      net.netfilter.nf_conntrack_tcp_timeout_ close_wait=60 established=432000 fin_wait=120 time_wait=120`),
  },
  ip_vs: {
    size: 221184,
    needs: ['nf_conntrack'],
    owns: ['net.ipv4.vs'],
    parameters: parseParameterTable(
      'net.ipv4.vs. conn_reuse_mode=1 conntrack=0 expire_nodest_conn=0 expire_quiescent_template=0',
    ),
  },
  ...smallModules('ip_vs_dh ip_vs_fo ip_vs_ftp ip_vs_lblc ip_vs_lblcr ip_vs_lc ip_vs_mh', 'ip_vs'),
  ...smallModules('ip_vs_nq ip_vs_ovf ip_vs_rr ip_vs_sed ip_vs_sh ip_vs_wlc ip_vs_wrr', 'ip_vs'),
  ...smallModules('nf_conntrack_netlink nf_nat xt_conntrack xt_REDIRECT', 'nf_conntrack'),
  ...smallModules('iptable_filter iptable_mangle iptable_nat iptable_raw', 'ip_tables'),
  ...smallModules('ip_set_hash_ip ip_set_hash_net xt_set', 'ip_set'),
  ...smallModules('ip6_tables ip_set ipt_REJECT ipt_rpfilter nf_tables xt_mark xt_owner'),
  ...smallModules('dm_crypt dm_thin_pool dummy geneve ipip iscsi_tcp tcp_bbr veth wireguard'),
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

const aliases = new Map([
  ['ip_conntrack', 'nf_conntrack'],
  ['ipt_set', 'xt_set'],
]);

/** Resolves an alias. Dashes and underscores are equivalent in module names. */
const canonicalName = (name: string): string => aliases.get(name) ?? name.replaceAll('-', '_');

/** Returns the files that a module adds to /proc/sys. */
export const moduleParameterFiles = (name: string): Record<string, string> =>
  Object.fromEntries(
    [...(modules[name]?.parameters ?? [])].map(([key, value]) => [
      parameterPath(key),
      `${value}\n`,
    ]),
  );

/** Whether loading a module would add this sysctl. */
export const isModuleParameter = (name: string): boolean =>
  Object.values(modules).some(({ parameters }) => parameters?.has(name));

/** Loads a module and its dependencies. Returns false if there is no such module. */
export function loadModule(files: Files, name: string): boolean {
  const all = modules;
  const module = all[canonicalName(name)];
  if (module === undefined) return false;
  const loaded = loadedModules(files);
  if (loaded.includes(canonicalName(name))) return true;
  for (const other of module.needs ?? []) loadModule(files, other);
  if (module.parameters !== undefined) addParameters(files, module.parameters);
  write(files, [canonicalName(name), ...loadedModules(files)]);
  return true;
}

/** Unloads a module. Returns an error message if another module still uses it. */
export function unloadModule(files: Files, name: string): string | undefined {
  const loaded = loadedModules(files);
  const own = canonicalName(name);
  const users = usersOf(own, loaded);
  if (users.length > 0) return `modprobe: FATAL: Module ${own} is in use by: ${users.join(' ')}`;
  for (const owned of modules[own]?.owns ?? []) files.remove(parameterPath(owned));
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
