/** The packages of the NFS client and server, for Ubuntu and Rocky Linux. */
import { executable, type FileTable } from '../../host/index.ts';
import { packagedUnits } from '../../host/systemd/index.ts';
import type { Package } from './package.ts';

const rpcbindFiles: FileTable = {
  '/usr/sbin/rpcbind': executable('rpcbind'),
  '/usr/sbin/rpcinfo': executable('rpcinfo'),
  [`${packagedUnits}/rpcbind.service`]: `[Unit]
Description=RPC bind portmap service
Documentation=man:rpcbind(8)

[Service]
Type=notify
ExecStart=/usr/sbin/rpcbind -f -w
Restart=on-failure

[Install]
WantedBy=multi-user.target
`,
};

/** The files with which a machine can mount NFS. */
export const nfsClientFiles: FileTable = {
  '/usr/sbin/mount.nfs': executable('mount.nfs'),
  '/usr/sbin/mount.nfs4': executable('mount.nfs'),
  '/usr/sbin/showmount': executable('showmount'),
};

const serverFiles = (exports: string): FileTable => ({
  '/etc/exports': exports,
  '/etc/exports.d/': '',
  '/var/lib/nfs/': '',
  '/usr/sbin/exportfs': executable('exportfs'),
  '/usr/sbin/rpc.nfsd': executable('rpc.nfsd'),
  [`${packagedUnits}/nfs-server.service`]: `[Unit]
Description=NFS server and services
Wants=rpcbind.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c "/usr/sbin/exportfs -r; /usr/sbin/rpc.nfsd"
ExecStop=/bin/sh -c "/usr/sbin/rpc.nfsd 0; /usr/sbin/exportfs -au"
ExecReload=-/usr/sbin/exportfs -r

[Install]
WantedBy=multi-user.target
`,
});

const exportsHelp = `# The directories that NFS clients may mount, one on each line. For example:
# /srv/nfs  192.168.56.0/24(rw,sync,no_subtree_check)
# After a change, run: exportfs -ra
`;

const ubuntuVersion = '1:2.6.4-3ubuntu5.1';

export const ubuntuNfsPackages = (): readonly Package[] => [
  {
    name: 'nfs-common',
    version: ubuntuVersion,
    size: [248, 900],
    depends: ['rpcbind'],
    provides: ['nfs-client'],
    files: nfsClientFiles,
  },
  {
    name: 'nfs-kernel-server',
    version: ubuntuVersion,
    size: [169, 600],
    depends: ['nfs-common'],
    provides: ['nfs-server'],
    files: {
      ...serverFiles(exportsHelp),
      '/etc/init.d/nfs-kernel-server': '#!/bin/sh\nexec systemctl "$1" nfs-server.service\n',
    },
    links: { [`${packagedUnits}/nfs-kernel-server.service`]: 'nfs-server.service' },
    settings: ['/etc/exports'],
    units: ['nfs-server'],
  },
  {
    name: 'rpcbind',
    version: '1.2.6-7ubuntu2',
    size: [46.5, 160],
    provides: ['portmap'],
    files: rpcbindFiles,
    units: ['rpcbind'],
  },
];

export const rockyNfsPackages = (): readonly Package[] => [
  {
    name: 'nfs-utils',
    version: '1:2.5.4-34.el9',
    size: [430, 1_200],
    depends: ['rpcbind'],
    files: { ...nfsClientFiles, ...serverFiles('') },
    settings: ['/etc/exports'],
    units: ['nfs-server'],
  },
  {
    name: 'rpcbind',
    version: '1.2.6-7.el9',
    size: [56, 120],
    files: rpcbindFiles,
    units: ['rpcbind'],
  },
];
