/** The disk of a bare machine: a fresh server installation of the operating system. */
import { executable, type FileTable } from '../../host/index.ts';
import { packagedUnits } from '../../host/systemd/index.ts';
import { toAsciiArmor } from '../../shell/commands/packages/machine/keys.ts';
import { ubuntuSources, ubuntuSourcesPath } from '../../shell/commands/packages/machine/sources.ts';
import type { WorldDefinition } from '../definition.ts';
import { sshPackage } from '../../internet/repositories/node-packages.ts';
import { rockyPackages } from '../../internet/repositories/rocky.ts';
import { rockyDisk } from './rocky-disk.ts';

/** Programs that only Kubernetes' packages install. */
const kubernetesBinaries: ReadonlySet<string> = new Set([
  '/usr/bin/kubectl',
  '/usr/bin/crictl',
  '/usr/bin/helm',
  '/usr/bin/yq',
  '/usr/local/bin/k',
]);

/** Returns the unit for a boot step, which guides restart after writing its configuration. */
const bootStep = (name: string, description: string): FileTable => ({
  [`/usr/lib/systemd/${name}`]: executable(name),
  [`${packagedUnits}/${name}.service`]: `[Unit]
Description=${description}

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/lib/systemd/${name}
`,
});

/** @param common the files that every machine of the world has. */
export function bareDisk(common: FileTable, { system }: WorldDefinition): FileTable {
  const base = {
    ...Object.fromEntries(Object.entries(common).filter(([path]) => !kubernetesBinaries.has(path))),
    ...bootStep('systemd-modules-load', 'Load Kernel Modules'),
    ...bootStep('systemd-sysctl', 'Apply Kernel Variables'),
  };
  if (system === 'rocky') return rockyDisk(base, toAsciiArmor(rockyPackages('BaseOS').key));
  return {
    ...base,
    ...sshPackage,
    '/usr/bin/apt-add-repository': executable('add-apt-repository'),
    '/usr/lib/ufw/ufw-init': executable('ufw-init'),
    [`${packagedUnits}/ufw.service`]: `[Unit]
Description=Uncomplicated firewall
Documentation=man:ufw(8)

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/lib/ufw/ufw-init start quiet
ExecStop=/usr/lib/ufw/ufw-init stop

[Install]
WantedBy=multi-user.target
`,
    '/etc/fstab':
      '# /etc/fstab: the devices and files to mount at boot.\n' +
      '#\n# <file system> <mount point>   <type>  <options>       <dump>  <pass>\n' +
      '/dev/sda1 / ext4 defaults 0 1\n/swap.img\tnone\tswap\tsw\t0\t0\n',
    '/swap.img': '',
    '/etc/sysctl.conf':
      '# Kernel parameters that are set at boot, or with sysctl --system.\n' +
      '# The files in /etc/sysctl.d/ set more of them.\n\n' +
      '# Without its # sign, the next line lets this machine route IPv4 packets\n#net.ipv4.ip_forward=1\n',
    '/etc/sysctl.d/10-network-security.conf':
      '# Drop a packet if there is no route back to its source address.\n' +
      'net.ipv4.conf.default.rp_filter=2\nnet.ipv4.conf.all.rp_filter=2\n',
    '/etc/modules-load.d/modules.conf': '# Kernel modules to load at boot, one on each line.\n',
    '/etc/apt/keyrings/': '',
    [ubuntuSourcesPath]: ubuntuSources(),
    '/etc/apt/sources.list': `# Ubuntu sources have moved to ${ubuntuSourcesPath}\n`,
    '/etc/apt/trusted.gpg.d/': '',
    '/usr/share/keyrings/': '',
    '/var/lib/apt/lists/partial/': '',
  };
}
