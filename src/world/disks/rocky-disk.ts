/** The disk of a bare machine after a fresh installation of Rocky Linux 9. */
import { executable, type FileTable } from '../../host/index.ts';
import { bootFiles } from '../../host/kernel-facts/index.ts';
import { packagedUnits } from '../../host/systemd/index.ts';
import { rpmDatabase } from '../../shell/commands/packages/machine/database.ts';
import { firewalldPackage } from '../../internet/repositories/node-packages.ts';

const keyPath = '/etc/pki/rpm-gpg/RPM-GPG-KEY-Rocky-9';

const repo = (part: string, title = part): string => `[${part.toLowerCase()}]
name=Rocky Linux $releasever - ${title}
mirrorlist=https://mirrors.rockylinux.org/mirrorlist?arch=$basearch&repo=${part}-$releasever
#baseurl=http://dl.rockylinux.org/$contentdir/$releasever/${part}/$basearch/os/
gpgcheck=1
enabled=1
gpgkey=file://${keyPath}
`;

/**
 * @param system the files of every bare machine.
 * @param key the distribution's signing key.
 */
export function rockyDisk(system: FileTable, key: string): FileTable {
  const ubuntuOnly =
    /\/(apt|add-apt|dpkg|ufw|lsb_release|update-ca|update-grub|debian_version)[\w-]*$/;
  const programs = 'dnf yum rpm getenforce setenforce sestatus grubby'.split(' ');
  const release = 'Rocky Linux release 9.6 (Blue Onyx)\n';
  return {
    ...Object.fromEntries(Object.entries(system).filter(([path]) => !ubuntuOnly.test(path))),
    ...Object.fromEntries(programs.map((name) => [`/usr/bin/${name}`, executable(name)])),
    ...firewalldPackage(),
    ...bootFiles('5.14.0-570.17.1.el9_6.x86_64', 'root=/dev/mapper/rl-root ro'),
    '/etc/os-release':
      'NAME="Rocky Linux"\nVERSION="9.6 (Blue Onyx)"\nID="rocky"\nID_LIKE="rhel centos fedora"\n' +
      'VERSION_ID="9.6"\nPLATFORM_ID="platform:el9"\nPRETTY_NAME="Rocky Linux 9.6 (Blue Onyx)"\n',
    '/etc/redhat-release': release,
    '/etc/rocky-release': release,
    '/etc/fstab':
      '#\n# /etc/fstab\n#\n' +
      '/dev/mapper/rl-root     /                       xfs     defaults        0 0\n' +
      '/dev/mapper/rl-swap     none                    swap    defaults        0 0\n',
    '/dev/mapper/rl-swap': '',
    '/etc/selinux/config':
      '# Read at boot. SELINUX is one of enforcing, permissive and disabled.\n' +
      'SELINUX=enforcing\nSELINUXTYPE=targeted\n',
    '/etc/sysctl.conf': '# See sysctl.conf(5) and sysctl.d(5).\n',
    '/etc/sysconfig/': '',
    '/etc/sysctl.d/': '',
    '/etc/modules-load.d/': '',
    '/etc/dnf/dnf.conf': '[main]\ngpgcheck=1\nclean_requirements_on_remove=True\nbest=True\n',
    '/etc/yum.repos.d/rocky.repo': `${repo('BaseOS')}\n${repo('AppStream')}`,
    '/etc/yum.repos.d/rocky-extras.repo': repo('extras', 'Extras'),
    [keyPath]: key,
    [rpmDatabase]: '',
    '/usr/sbin/sshd': executable('sshd'),
    [`${packagedUnits}/sshd.service`]: `[Unit]
Description=OpenSSH server daemon
Documentation=man:sshd(8) man:sshd_config(5)

[Service]
ExecStart=/usr/sbin/sshd -D
Restart=on-failure
RestartSec=42s

[Install]
WantedBy=multi-user.target
`,
  };
}
