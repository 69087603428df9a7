/** The base contents of images besides their own program: a shell, commands and a few files. */
import { type FileTable, executable } from '../host/index.ts';
import { debianNames } from '../lib/distributions.ts';
import { localZonePath, utcZonePath } from '../host/processes/local-time.ts';

export type UserLand =
  | 'scratch'
  | 'none'
  | 'busybox'
  | 'busybox-curl'
  | 'alpine'
  | 'alpine-curl'
  | 'bash'
  | 'debian'
  | 'debian-slim'
  | 'debian-ps'
  | 'centos'
  | 'fedora'
  | 'dnsutils'
  | 'hey'
  | 'kubectl'
  | 'netshoot'
  | 'ubuntu';

interface UserLandContents {
  /** Path → the command's name. */
  readonly commands: Readonly<Record<string, string>>;
  readonly files: FileTable;
  /** Symbolic links: path → target. */
  readonly links?: Readonly<Record<string, string>>;
}

const at = (directory: string, names: string): Record<string, string> =>
  Object.fromEntries(
    names
      .trim()
      .split(/\s+/)
      .map((name) => [`${directory}/${name}`, name]),
  );

const applets = `
  sh ash cat chmod cp cut date df dd dirname echo env expr false find free grep egrep head hostname
  id ifconfig ip kill ln ls mkdir mktemp more mv nc netstat nproc nslookup ping pidof printenv printf
  ps pwd readlink realpath rev rm rmdir route sed seq sleep sort stat tail tar tee telnet test timeout
  top touch tr traceroute true uname uniq uptime vi watch wc wget which whoami xargs yes base64 basename
  awk chown chroot clear cmp diff du md5sum mount cksum sha1sum sha256sum stty tac arp gzip gunzip zcat bc comm
  fallocate fold hexdump install killall less nice nl nohup od paste pgrep pkill shuf split strings
  truncate usleep xxd chgrp sync unlink arch busybox expand sysctl tty nsenter`;

const coreutils = `
  apt apt-get
  base64 basename cat chmod cp cut date dd df dirname du echo env expr false find grep egrep head
  hostname id ln ls mkdir mktemp mv nproc printenv printf pwd readlink realpath rm rmdir sed seq
  sleep sort stat tail tar tee test timeout touch tr true uname uniq uptime wc which whoami xargs yes
  awk chown chroot cmp comm diff fallocate fold getent install join md5sum more mount nice nl nohup od
  paste cksum sha1sum sha256sum shuf split stty tac truncate chgrp sync unlink gzip gunzip zcat
  arch expand numfmt stdbuf tty lsblk lsns nsenter`;

const accounts = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n',
  '/etc/group': 'root:x:0:\nnobody:x:65534:\n',
};

/** Returns /etc/passwd and /etc/group with one more account, for a server. */
export const withAccount = (name: string, id: number, home = '/nonexistent'): FileTable => ({
  '/etc/passwd': `${accounts['/etc/passwd']}${name}:x:${id}:${id}:${name}:${home}:/bin/false\n`,
  '/etc/group': `${accounts['/etc/group']}${name}:x:${id}:\n`,
});

/** The legacy links from /var to /run. */
const runLinks = { '/var/run': '/run', '/var/lock': '/run/lock' };
/** Merged /usr: the layout of Debian since release 12 and Ubuntu since 20.04. */
const mergedLinks = {
  ...runLinks,
  '/bin': 'usr/bin',
  '/sbin': 'usr/sbin',
  '/lib': 'usr/lib',
  '/lib64': 'usr/lib64',
};

const zoneLink = { [localZonePath]: utcZonePath };

/** Returns a file table of empty directories. */
const empty = (names: string): FileTable =>
  Object.fromEntries(names.split(' ').map((name) => [`/${name}/`, '']));

export const debianRelease = (pretty: string, id: string): FileTable => ({
  '/etc/os-release': `PRETTY_NAME="${pretty}"\nNAME="Debian GNU/Linux"\nVERSION_ID="${id}"\nID=debian\n`,
  '/etc/debian_version': `${id}\n`,
});

/** Returns the files of the Debian release with a code name, if there is one. */
export function debianReleaseNamed(name: string): FileTable | undefined {
  const id = Object.keys(debianNames).find((one) => debianNames[one] === name);
  return id === undefined ? undefined : debianRelease(`Debian GNU/Linux ${id} (${name})`, id);
}

export const alpineRelease = (version: string): FileTable => ({
  '/etc/os-release':
    `NAME="Alpine Linux"\nID=alpine\nVERSION_ID=${version}\n` +
    `PRETTY_NAME="Alpine Linux v${version.split('.', 2).join('.')}"\n`,
  '/etc/alpine-release': `${version}\n`,
});

const debian = (pretty: string, id: string): FileTable => ({
  ...withAccount('www-data', 33),
  ...empty(
    'boot home media mnt opt run srv sys usr/lib usr/lib64 usr/local/bin usr/sbin var/cache var/lib var/log var/tmp',
  ),
  ...debianRelease(pretty, id),
  '/etc/timezone': 'Etc/UTC\n',
});

const debianCommands = {
  '/bin/sh': 'sh',
  '/bin/bash': 'sh',
  '/usr/bin/bash': 'sh',
  '/usr/bin/sh': 'sh',
  ...at('/usr/bin', coreutils),
  ...at('/bin', coreutils),
  '/usr/sbin/dpkg-reconfigure': 'dpkg-reconfigure',
};

/** Commands are files, too: `ls /bin` shows them. */
const withCommands = ({ commands, files, ...rest }: UserLandContents): UserLandContents => ({
  ...rest,
  commands,
  files: {
    ...Object.fromEntries(Object.entries(commands).map(([path, name]) => [path, executable(name)])),
    ...files,
  },
});

const busybox: UserLandContents = {
  commands: { ...at('/bin', `${applets} httpd`), '/bin/ash': 'sh' },
  files: { ...accounts, ...empty('home lib lib64 sys usr var') },
};
const alpine: UserLandContents = {
  commands: {
    ...at('/bin', applets),
    ...at('/usr/bin', applets),
    '/bin/ash': 'sh',
    '/sbin/apk': 'apk',
    '/usr/bin/getent': 'getent',
  },
  files: {
    ...accounts,
    ...empty(
      'home lib media mnt opt run sbin srv sys usr/lib usr/local/bin usr/sbin usr/share var/cache/apk var/lib var/log var/tmp',
    ),
    ...alpineRelease('3.21.3'),
  },
  links: runLinks,
};

const redHat: UserLandContents = {
  commands: {
    ...Object.fromEntries(
      Object.entries(debianCommands).filter(([, name]) => !/^(apt|dpkg)/.test(name)),
    ),
    ...at('/usr/bin', 'curl vi'),
    '/usr/bin/dnf': 'microdnf',
    '/usr/bin/yum': 'microdnf',
  },
  files: {
    ...accounts,
    ...empty(
      'boot home media mnt opt run srv sys usr/lib usr/lib64 usr/local/bin usr/sbin var/cache var/lib var/log var/tmp',
    ),
  },
  links: { ...mergedLinks, ...zoneLink },
};

const userLands: Readonly<Record<UserLand, UserLandContents>> = {
  scratch: { commands: {}, files: {} },
  none: { commands: {}, files: accounts },
  hey: { commands: { '/hey': 'hey' }, files: accounts },
  busybox,
  'busybox-curl': { ...busybox, commands: { ...busybox.commands, '/usr/bin/curl': 'curl' } },
  alpine,
  'alpine-curl': {
    ...alpine,
    commands: {
      ...alpine.commands,
      ...at('/usr/bin', 'curl jq'),
      '/bin/bash': 'sh',
      '/bin/zsh': 'sh',
    },
  },
  netshoot: {
    ...alpine,
    commands: {
      ...alpine.commands,
      ...at(
        '/usr/bin',
        'arping bridge conntrack curl dig host iptables iptables-restore iptables-save jq openssl ss tc tcpdump',
      ),
      // These commands exist, but only report that they are not simulated.
      ...at(
        '/usr/bin',
        'ab drill ethtool ip6tables iperf3 ipset ipvsadm mtr nft nmap socat strace tshark',
      ),
      '/bin/bash': 'sh',
      '/bin/zsh': 'sh',
    },
  },
  bash: { ...alpine, commands: { ...alpine.commands, '/usr/local/bin/bash': 'sh' } },
  debian: {
    commands: { ...debianCommands, '/usr/bin/curl': 'curl' },
    files: debian('Debian GNU/Linux 12 (bookworm)', '12'),
    links: { ...mergedLinks, ...zoneLink },
  },
  dnsutils: {
    commands: { ...debianCommands, ...at('/usr/bin', 'curl nc ping wget traceroute') },
    files: debian('Debian GNU/Linux 8 (jessie)', '8'),
    links: { ...runLinks, ...zoneLink },
  },
  kubectl: {
    commands: {
      ...debianCommands,
      ...at('/usr/bin', 'curl jq'),
      '/usr/local/bin/kubectl': 'kubectl',
    },
    files: debian('Debian GNU/Linux 12 (bookworm)', '12'),
    links: { ...mergedLinks, ...zoneLink },
  },
  ubuntu: {
    commands: {
      ...debianCommands,
      ...at('/usr/bin', 'free pgrep pkill ps sysctl top uptime watch'),
    },
    files: debian('Debian GNU/Linux 12 (bookworm)', '12'),
    links: mergedLinks,
  },
  'debian-slim': {
    commands: debianCommands,
    files: debian('Debian GNU/Linux 12 (bookworm)', '12'),
    links: { ...mergedLinks, ...zoneLink },
  },
  fedora: redHat,
  centos: {
    commands: { ...redHat.commands, ...at('/usr/bin', 'free ping ps top') },
    files: {
      ...redHat.files,
      '/etc/os-release':
        'NAME="CentOS Linux"\nVERSION="7 (Core)"\nID="centos"\nID_LIKE="rhel fedora"\nVERSION_ID="7"\n' +
        'PRETTY_NAME="CentOS Linux 7 (Core)"\n',
      '/etc/centos-release': 'CentOS Linux release 7.9.2009 (Core)\n',
    },
    links: { ...mergedLinks, ...zoneLink },
  },
  // Build images, and images based on them.
  'debian-ps': {
    commands: {
      ...debianCommands,
      ...at('/bin', 'ps'),
      ...at('/usr/bin', 'curl free top uptime wget'),
    },
    files: debian('Debian GNU/Linux 8 (jessie)', '8'),
    links: { ...runLinks, ...zoneLink },
  },
};

const contentsCache = new Map<UserLand, UserLandContents>();

/** Returns the contents of a userland. The result is cached, and shared by containers. */
export function userLandContents(name: UserLand): UserLandContents {
  const land = contentsCache.get(name) ?? withCommands(userLands[name]);
  contentsCache.set(name, land);
  return land;
}
