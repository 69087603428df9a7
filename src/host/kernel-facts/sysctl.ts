/**
 * Kernel parameters (sysctls): the files below /proc/sys, and the configuration applied at boot.
 */
import type { Files } from '../files.ts';

/** Returns the path of a parameter such as `net.ipv4.ip_forward` or `net/ipv4/ip_forward`. */
export const parameterPath = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`;

/** Returns the other name of a parameter that has two. */
const aliasOf = (name: string): string | undefined =>
  ({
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

/** The parameters at boot, including the values that Ubuntu's own files would set. */
const defaultParameters = `fs.file-max = 9223372036854775807|fs.inotify.max_user_instances = 128
fs.inotify.max_user_watches = 29463|fs.protected_fifos = 1|fs.protected_hardlinks = 1
fs.protected_regular = 2|fs.protected_symlinks = 1|kernel.apparmor_restrict_unprivileged_userns = 1
kernel.keys.root_maxbytes = 25000000|kernel.keys.root_maxkeys = 1000000|kernel.kptr_restrict = 1
kernel.osrelease = 6.8.0-60-generic|kernel.panic = 0|kernel.panic_on_oops = 0|kernel.pid_max = 4194304
kernel.printk = 4 4 1 7|kernel.sysrq = 176|kernel.yama.ptrace_scope = 1
net.core.default_qdisc = fq_codel|net.core.somaxconn = 4096|net.ipv4.conf.all.forwarding = 0
net.ipv4.conf.all.rp_filter = 2|net.ipv4.conf.default.rp_filter = 2|net.ipv4.ip_forward = 0
net.ipv4.icmp_echo_ignore_all = 0|net.ipv4.ip_local_port_range = 32768 60999
net.ipv4.ip_unprivileged_port_start = 1024|net.ipv4.ping_group_range = 1 0
net.ipv4.tcp_fin_timeout = 60|net.ipv4.tcp_keepalive_intvl = 75|net.ipv4.tcp_keepalive_probes = 9
net.ipv4.tcp_keepalive_time = 7200|net.ipv4.tcp_syncookies = 1|kernel.shm_rmid_forced = 0
net.ipv4.tcp_rmem = 4096 131072 6291456|net.ipv4.tcp_wmem = 4096 16384 4194304
net.ipv4.tcp_tw_reuse = 2|net.ipv6.conf.all.disable_ipv6 = 0|net.ipv6.conf.all.forwarding = 0
net.ipv6.conf.all.use_tempaddr = 2|net.ipv6.conf.default.use_tempaddr = 2
vm.dirty_ratio = 20|vm.max_map_count = 1048576|vm.mmap_min_addr = 65536|vm.overcommit_memory = 0
vm.panic_on_oom = 0|vm.swappiness = 60`;

/** Returns a parameter's value at boot, which is also its value in a new network namespace. */
export const defaultParameter = (name: string): string | undefined =>
  defaultParameters
    .split(/[|\n]/)
    .find((line) => line.startsWith(`${name} = `))
    ?.slice(name.length + 3);

/** Creates the parameters that do not exist yet. At boot that is all of them. */
export function startParameters(files: Files): void {
  for (const line of defaultParameters.split(/[|\n]/)) {
    const [name = '', value = ''] = line.split(' = ');
    const path = parameterPath(name);
    if (files.read(path) !== undefined) continue;
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    files.write(path, `${value}\n`);
  }
}
