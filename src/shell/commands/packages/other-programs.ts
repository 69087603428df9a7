/**
 * The programs that packages have besides their main ones. Each is installed as a file, which
 * either runs or says that it is not simulated.
 */
import { executable, type Process } from '../../../host/index.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

/** Each row is `packages: programs`, with the names of all distributions. A package may have several rows. */
const table = `
apache2-utils httpd-tools: ab htdbm htdigest htpasswd httxt2dbm logresolve
apache2-utils: check_forensic checkgid fcgistarter htcacheclean rotatelogs split-logfile
bash: bashbug clear_console rbash
bind-tools bind-utils bind9-dnsutils dnsutils: delv dnstap-read host mdig nslookup nsupdate
bind-utils: arpaname ddns-confgen named-checkzone named-compilezone nsec3hash tsig-keygen
busybox-extras: conspy dnsd dumpleases fakeidentd ftpd ftpget ftpput inetd tcpsvd telnetd tftp tftpd udhcpd udpsvd
conntrack-tools: conntrackd nfct
containerd: containerd-stress
cri-tools: critest
device-mapper-persistent-data: cache_check cache_dump cache_repair pdata_tools thin_check thin_dump thin_ls thin_repair
docker-ce docker.io: docker-init docker-proxy
firewalld: firewall-offline-cmd
gettext gettext-base: gettext gettext.sh ngettext
gettext: gettextize msgattrib msgcat msgcmp msgcomm msgconv msgen msgexec msgfilter msgfmt msggrep msginit
gettext: msgmerge msgunfmt msguniq recode-sr-latin xgettext
gnupg gnupg-agent gnupg2: dirmngr gpg-agent gpg-connect-agent gpgconf gpgsm gpgtar gpgv
gnupg2: gpg2
golang-cfssl: cfssl-bundle cfssl-newkey cfssl-scan mkbundle multirootca
haproxy: halog
iproute iproute2: arpd ctstat dcb devlink genl lnstat nstat rdma routel rtacct rtmon rtstat tipc vdpa
iptables: arptables ebtables ip6tables ip6tables-restore ip6tables-save ip6tables-translate iptables-apply
iptables: iptables-legacy iptables-legacy-restore iptables-legacy-save iptables-nft iptables-nft-restore
iptables: iptables-nft-save iptables-translate iptables-xml ip6tables-legacy ip6tables-nft xtables-monitor
iputils: arping clockdiff tracepath
iputils iputils-ping: ping4 ping6
less: lessecho lessfile lesskey lesspipe
libcap2-bin: capsh getcap getpcaps setcap
lvm2: lvchange lvconvert lvreduce lvremove lvrename lvresize lvscan pvdisplay pvmove pvremove pvresize pvscan
lvm2: vgchange vgdisplay vgextend vgreduce vgremove vgrename vgscan
nano: rnano
nc nmap-ncat: ncat
net-tools: ipmaddr iptunnel mii-tool nameif plipconfig rarp slattach
netcat-openbsd: nc.openbsd netcat
netcat-traditional: nc.traditional netcat
nfs-common nfs-utils: mountstats nfsconf nfsidmap nfsiostat nfsstat rpcdebug
openssl: c_rehash
procps procps-ng: pgrep pidwait pkill pmap pwdx skill slabtop snice sysctl tload vmstat w
psmisc: fuser killall peekfd prtstat pslog pstree
redis redis-tools: redis-benchmark redis-check-aof redis-check-rdb
redis: redis-sentinel redis-server
software-properties-common: apt-add-repository
telnet: inetutils-telnet
tini: tini-static
traceroute: lft tcptraceroute traceproto traceroute-nanog traceroute6
vim vim-enhanced: ex rview rvim view vimdiff vimtutor xxd
yum-utils: debuginfo-install needs-restarting package-cleanup repoclosure repodiff repomanage repoquery
yum-utils: reposync repotrack yum-builddep yum-groups-manager yumdownloader`;

const rows = table
  .trim()
  .split('\n')
  .map((row) => {
    const [packages = [], programs = []] = row.split(': ').map((words) => words.split(' '));
    return { packages, programs };
  });

/** Returns the packages that have a program besides their main ones. */
export const packagesWith = (program: string): readonly string[] =>
  rows.flatMap(({ packages, programs }) => (programs.includes(program) ? packages : []));

const programsOf = ({ machine }: Process, name: string): readonly string[] =>
  hasCorrection(machine, 'packagePrograms')
    ? rows.flatMap(({ packages, programs }) => (packages.includes(name) ? programs : []))
    : [];

/** Returns the file that lists the programs which a package has added. */
const recordOf = (name: string): string => `/var/lib/kubarium/${name}.programs`;

/** Installs those of a package's other programs that the system lacks. */
export function installOtherPrograms(process: Process, name: string): void {
  const { files, programs } = process;
  for (const program of programsOf(process, name)) {
    const paths = ['/bin', '/sbin', '/usr/bin', '/usr/sbin'].map((at) => `${at}/${program}`);
    if (paths.some((path) => files.stat(path) ?? programs?.[path])) continue;
    files.makeDirectory('/usr/bin');
    files.write(`/usr/bin/${program}`, executable(program), 0o755);
    files.makeDirectory('/var/lib/kubarium');
    files.append(recordOf(name), `/usr/bin/${program}\n`);
  }
}

/** Returns the paths that `installOtherPrograms` has written for a package. */
export const otherProgramPaths = ({ files }: Process, name: string): readonly string[] =>
  files.read(recordOf(name))?.match(/\S+/g) ?? [];

export function removeOtherPrograms(process: Process, name: string): void {
  for (const path of [...otherProgramPaths(process, name), recordOf(name)])
    process.files.remove(path);
}
