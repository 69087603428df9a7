/**
 * The packages of Ubuntu's archive that a node needs.
 *
 * Simplified (Packages): Ubuntu's newest containerd has the same version as Docker's, while the
 * real one is a release behind. Ubuntu's etcdctl is the one from etcd's image.
 */
import { executable } from '../../host/index.ts';
import { containerdRelease, earlierContainerd } from '../../host/runtime/containerd/releases.ts';
import { bashCompletionFiles, containerdPackage, runcPackage } from './node-packages.ts';
import { dockerdFiles } from './docker.ts';
import type { Package, Repository } from './package.ts';
import { ubuntuNfsPackages } from './nfs.ts';

const containerd = (release?: string): Package => ({
  name: 'containerd',
  version: `${release ?? containerdRelease}-0ubuntu1~24.04.1`,
  size: [38_600, 148_000],
  depends: ['runc'],
  files: containerdPackage(release),
  units: ['containerd'],
});

export const ubuntuPackages = (): Repository => ({
  key: {
    id: '871920D1991BC93C',
    fingerprint: 'F6ECB3762474EDA9D21B7022871920D1991BC93C',
    user: 'Ubuntu Archive Automatic Signing Key (2018) <ftpmaster@ubuntu.com>',
    kind: 'rsa4096 2018-09-17 [SC]',
  },
  sizes: [256, 1_808],
  packages: [
    { name: 'apt-transport-https', version: '2.8.3', size: [4, 35] },
    {
      name: 'bash-completion',
      version: '1:2.11-8',
      size: [180, 1_490],
      files: bashCompletionFiles,
    },
    { name: 'ca-certificates', version: '20240203', size: [159, 388] },
    {
      name: 'conntrack',
      version: '1:1.4.8-1ubuntu1',
      size: [37.9, 122],
      files: { '/usr/sbin/conntrack': executable('conntrack') },
    },
    containerd(earlierContainerd),
    containerd(),
    { name: 'curl', version: '8.5.0-2ubuntu10.6', size: [227, 534] },
    {
      name: 'etcd-client',
      version: '3.4.30-1ubuntu0.24.04.3',
      size: [5_300, 17_600],
      files: { '/usr/bin/etcdctl': executable('etcdctl') },
    },
    { name: 'gnupg', version: '2.4.4-2ubuntu17', size: [359, 446] },
    { name: 'gnupg-agent', version: '2.4.4-2ubuntu17', size: [3.9, 20] },
    { name: 'gnupg2', version: '2.4.4-2ubuntu17', size: [4.7, 32] },
    { name: 'gpg', version: '2.4.4-2ubuntu17', size: [565, 1_100] },
    { name: 'lsb-release', version: '12.0-2', size: [8, 20] },
    ...ubuntuNfsPackages(),
    {
      name: 'runc',
      version: '1.2.5-0ubuntu1~24.04.1',
      size: [8_599, 30_900],
      files: runcPackage('/usr/sbin'),
    },
    { name: 'software-properties-common', version: '0.99.49.2', size: [14.4, 208] },
    { name: 'ufw', version: '0.36.2-6', size: [169, 869] },
    {
      name: 'docker.io',
      version: '27.5.1-0ubuntu3~24.04.2',
      size: [33_000, 119_000],
      depends: ['containerd'],
      files: { ...dockerdFiles(), '/usr/bin/docker': executable('docker') },
      units: ['docker'],
      groups: ['docker'],
    },
    {
      name: 'podman',
      version: '4.9.3+ds1-1ubuntu0.2',
      size: [13_400, 43_500],
      files: { '/usr/bin/podman': executable('podman') },
    },
  ],
});
