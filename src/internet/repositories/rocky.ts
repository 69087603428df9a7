/**
 * The packages of Rocky Linux 9's repositories that a node needs. They have no runtime for a kubelet.
 */
import { executable } from '../../host/index.ts';
import { bashCompletionFiles, firewalldPackage } from './node-packages.ts';
import type { Package, Repository } from './package.ts';
import { rockyNfsPackages } from './nfs.ts';

const baseOs = (): readonly Package[] => [
  {
    name: 'bash-completion',
    version: '1:2.11-5.el9',
    size: [291, 1_020],
    files: bashCompletionFiles,
  },
  {
    name: 'firewalld',
    version: '1.3.4-9.el9_5',
    size: [452, 2_050],
    files: firewalldPackage(),
    units: ['firewalld'],
  },
  ...rockyNfsPackages(),
  {
    name: 'yum-utils',
    version: '4.3.0-20.el9',
    size: [35, 23],
    provides: ['dnf-utils'],
    files: { '/usr/bin/yum-config-manager': executable('yum-config-manager') },
  },
];

const appStream = (): readonly Package[] => [
  {
    name: 'bind-utils',
    version: '32:9.16.23-28.el9',
    size: [200, 644],
    files: { '/usr/bin/dig': executable('dig') },
  },
  {
    name: 'conntrack-tools',
    version: '1.4.7-2.el9',
    size: [221, 680],
    provides: ['conntrack'],
    depends: ['libnetfilter_cthelper', 'libnetfilter_cttimeout', 'libnetfilter_queue'],
    files: { '/usr/sbin/conntrack': executable('conntrack') },
  },
  { name: 'container-selinux', version: '4:2.235.0-2.el9_6', size: [57, 69] },
  { name: 'libnetfilter_cthelper', version: '1.0.0-22.el9', size: [23, 38] },
  { name: 'libnetfilter_cttimeout', version: '1.0.0-19.el9', size: [23, 39] },
  { name: 'libnetfilter_queue', version: '1.0.5-1.el9', size: [28, 50] },
  {
    name: 'podman',
    version: '4:4.9.3-1.el9',
    size: [15_600, 53_000],
    files: { '/usr/bin/podman': executable('podman') },
  },
  { name: 'vim-enhanced', version: '2:8.2.2637-22.el9_6', size: [1_790, 3_900], provides: ['vim'] },
];

/** @param part `BaseOS`, `AppStream` or `extras`. */
export function rockyPackages(part: string): Repository {
  const key = {
    id: '702D426D350D275D',
    fingerprint: '21CB256AE16FC54C6E652949702D426D350D275D',
    user: 'Rocky Enterprise Software Foundation - Release key 2022 <releng@rockylinux.org>',
    kind: 'rsa4096 2022-05-09 [SC]',
  };
  if (part === 'BaseOS') return { key, sizes: [4.1, 2_560], packages: baseOs() };
  if (part === 'AppStream') return { key, sizes: [4.5, 9_730], packages: appStream() };
  const epel = {
    name: 'epel-release',
    version: '9-7.el9',
    size: [19, 26],
    isAbsent: true,
  } as const;
  return { key, sizes: [2.9, 17], packages: [epel] };
}
