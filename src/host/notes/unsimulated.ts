/**
 * Programs that the real system has but Kubarium does not simulate. A user who runs one is told so,
 * and does not have to look for a typo.
 */
import type { Files } from '../files/files.ts';
import type { Program } from '../processes/program.ts';
import { formatNote } from '../../lib/notes/format.ts';

/** The busybox applets in Docker's image and in Alpine. */
const applets = `addgroup adduser arping base32 blkid blockdev brctl bunzip2 bzcat bzip2 cal chattr chpasswd cpio crond crontab
  cryptpw dc delgroup deluser dnsdomainname dos2unix factor fdisk findfs flock fsck fuser getopt getty
  groups halt hd hostid hwclock ifdown ifup insmod ionice iostat ipaddr ipcalc ipcs iplink ipneigh iproute
  iprule killall5 last link linux64 logger login logread losetup lsmod lsof lsusb lzcat lzma mdev mkfifo mknod
  mkpasswd mkswap modinfo modprobe mountpoint mpstat nmeter nologin ntpd passwd ping6 pivot_root pmap
  poweroff pscan pstree pwdx rdate reboot renice reset rmmod run-parts sendmail setpriv setsid sha3sum sha512sum shred
  ssl_client su sum swapoff swapon syslogd traceroute6 tree udhcpc umount unix2dos unlzma unshare unxz unzip
  uudecode uuencode who whois xzcat`;

/** The essential programs of Debian and Ubuntu, which even their slim images have. */
const essentials = `apt-cache apt-mark b2sum base32 basenc blkid chage chpasswd chrt csplit dash diff3 dir dircolors
  dpkg dpkg-deb dpkg-query factor findmnt flock fmt getconf getopt gpasswd groupadd groupdel groups hostid
  iconv ionice ipcs last ldconfig ldd link locale logger login logname lscpu mkfifo mknod
  mountpoint namei passwd pathchk perl pinky pr prlimit ptx renice runuser script sdiff service setpriv
  setsid sha224sum sha384sum sha512sum shred su sum taskset tput tsort umount unexpand unshare update-alternatives
  useradd userdel usermod users vdir whereis who zdiff zgrep`;

/** The additional programs of a Linux server. */
const serverTools = `bzip2 cloud-init dmidecode ed ethtool fdisk file fuser htop iostat ip6tables ip6tables-restore ip6tables-save
  ipset iptables-legacy iptables-nft ipvsadm logrotate lsattr lshw lspci lvs
  mkfs mpstat mtr netplan networkctl nft parted patch pmap pstree resolvectl rsync sar screen sftp
  ssh-add ssh-agent ssh-copy-id ssh-keyscan strace systemd-analyze systemd-cgls systemd-cgtop systemd-run tmux
  tracepath unxz vmstat w xz zstd`;

/** The programs of a server that only one family of distributions has. */
const ubuntuTools = `aa-enabled aa-exec aa-teardown add-shell addgroup apt-config debconf deluser do-release-upgrade dpkg-divert
  dpkg-reconfigure ebtables growpart landscape-sysinfo netcat pidstat rsyslogd
  update-initramfs`;
const redHatTools = `alternatives audit2allow auditctl ausearch authselect chcon chronyd dracut getsebool grub2-mkconfig nmcli
  nmtui restorecon semodule setsebool update-ca-trust xfs_growfs xfs_info`;

/** The programs of the base packages of both families: util-linux, systemd, kmod, LVM, iptables. */
const baseTools = `blockdev busctl cal capsh cfdisk chattr chsh col depmod e2fsck fsck fstrim getcap getfacl hwclock info init
  insmod ip6tables ip6tables-restore ip6tables-save iptables-legacy iptables-nft iptables-restore lastlog
  localectl loginctl losetup lvcreate lvdisplay lvextend lvm mkfs.ext4 mkfs.xfs modinfo newgrp partprobe ping6
  pvcreate pvs pwdx resize2fs runlevel setcap setfacl sfdisk sg slabtop systemd-cat systemd-delta
  systemd-detect-virt systemd-escape systemd-machine-id-setup tload tune2fs udevadm uuidgen vgcreate vgs view
  wall wipefs`;

/** The additional programs of some base images, by a file that identifies them. */
const baseImageTools: Readonly<Record<string, string>> = {
  '/usr/bin/yum': 'rpm gpg',
  // buildpack-deps, the base of the full images of languages.
  '/usr/bin/hg': 'autoconf automake bzip2 gpg python3 scp ssh ssh-keygen ssh-keyscan',
};

/** Whether the real machine, or the real container with these files, would have the program. */
export function isUnsimulated(files: Files, name: string, isContainer: boolean): boolean {
  const isThere = (path: string) => files.stat(path) !== undefined;
  // An image without a shell has only its own program.
  if (!isThere('/bin/sh')) return false;
  const ofBase = Object.entries(baseImageTools).find(([path]) => isThere(path))?.[1];
  const ofImage = `${isThere('/bin/ash') ? applets : essentials} ${ofBase ?? ''}`.trim();
  const ofFamily = isThere('/etc/redhat-release') ? redHatTools : ubuntuTools;
  return (isContainer ? ofImage : `${essentials} ${serverTools} ${baseTools} ${ofFamily}`)
    .split(/\s+/)
    .includes(name);
}

/** Returns the message for such a program. */
export const unsimulatedMessage = (name: string): string => formatNote('realSystemHas', { name });

/** Returns a stand-in for an executable file whose program is not simulated. */
export const unsimulatedProgram = (name: string): Program => ({
  name,
  *main(process) {
    process.printError(`${unsimulatedMessage(name)}\n`);
    return 127;
  },
});

/** Whether the real machine with these files would have the service. */
export function isUnsimulatedService(files: Files, unit: string): boolean {
  const ofFamily =
    files.stat('/etc/redhat-release') === undefined
      ? /^(apparmor|cloud-init|cron|multipathd|snapd|systemd-(networkd|resolved|timesyncd)|unattended-upgrades)$/
      : /^(NetworkManager|auditd|chronyd|crond|kdump)$/;
  const name = unit.replace(/\.service$/, '');
  return (
    /^(dbus|rsyslog|systemd-(journald|logind|modules-load|sysctl|udevd))$/.test(name) ||
    ofFamily.test(name) ||
    (name === 'docker' && files.use === 'laptop')
  );
}
