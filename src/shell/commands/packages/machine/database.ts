/**
 * The database of installed packages. dpkg's and rpm's both use the format of dpkg's status file.
 */
import { type Files, type FileTable, parentOf } from '../../../../host/index.ts';
import { componentsOf, minorOf, baseRelease } from '../../../../lib/kubernetes/releases.ts';
import { controlField, type PackageOffer, readOffer, kubernetesRepositoryOf } from './lists.ts';

const dpkgDatabase = '/var/lib/dpkg/status';
export const rpmDatabase = '/var/lib/rpm/rpmdb.sqlite';

export interface InstalledPackage extends PackageOffer {
  readonly isHeld: boolean;
  /** Whether it was installed only as a dependency. */
  readonly isAutomatic: boolean;
}

const pathOn = (files: Files): string =>
  files.stat(rpmDatabase) === undefined ? dpkgDatabase : rpmDatabase;

/**
 * Parses a table of preinstalled packages.
 * @param rows name, version and dependencies.
 * @param url an archive's URL, with the placeholders `NAME` and `VERSION`.
 */
const preinstalled = (rows: string, url = ''): readonly InstalledPackage[] =>
  rows.split('|').map((row) => {
    const [name = '', version = '', ...depends] = row.split(' ');
    const own = url.replace('NAME', name).replace('VERSION', version);
    const marks = { isHeld: false, isAutomatic: false };
    return { ...readOffer('', 'anaconda'), name, version, depends, url: own, ...marks };
  });

/** Returns the packages of a fresh machine: the relevant part of the OS, and any node packages. */
function initialPackages(files: Files): readonly InstalledPackage[] {
  if (pathOn(files) === rpmDatabase) {
    return preinstalled(
      'ca-certificates 2024.2.69_v8.0.303-91.4.el9_4|curl 7.76.1-31.el9|' +
        'device-mapper-persistent-data 1.1.0-1.el9|dnf-plugins-core 4.3.0-20.el9|' +
        'firewalld 1.3.4-9.el9_5|iproute-tc 6.11.0-1.el9|jq 1.6-17.el9|lvm2 9:2.03.28-6.el9|' +
        'nano 5.6.1-7.el9|net-tools 2.0-0.64.20160912git.el9|openssh-server 8.7p1-45.el9|' +
        'openssl 1:3.2.2-6.el9_5.1|tar 2:1.34-7.el9|wget 1.21.1-8.el9_4',
      'http://dl.rockylinux.org/pub/rocky/9/BaseOS/x86_64/os/NAME-VERSION.x86_64.rpm',
    );
  }
  const system = ubuntuPackages();
  if (files.stat('/usr/sbin/haproxy'))
    return [...system, ...preinstalled('haproxy 2.8.5-1ubuntu3.3')];
  if (files.stat('/etc/default/kubelet') === undefined) return system;
  return nodePackages(baseRelease);
}

const ubuntuPackages = (): readonly InstalledPackage[] =>
  preinstalled(
    'ca-certificates 20240203|curl 8.5.0-2ubuntu10.6|gnupg 2.4.4-2ubuntu17|gpg 2.4.4-2ubuntu17|' +
      'lsb-release 12.0-2|openssh-server 1:9.6p1-3ubuntu13.11|software-properties-common 0.99.49.2|' +
      'tar 1.35+dfsg-3build1|ufw 0.36.2-6',
  );

/** Returns the packages of an Ubuntu node at a Kubernetes release. */
function nodePackages(release: string): readonly InstalledPackage[] {
  const version = `${release.slice(1)}-1.1`;
  return [
    ...ubuntuPackages(),
    ...preinstalled('conntrack 1:1.4.8-1ubuntu1'),
    ...preinstalled(
      'containerd.io 2.1.1-1~ubuntu.24.04~noble',
      'https://download.docker.com/linux/ubuntu/pool/NAME_VERSION_amd64.deb',
    ).map((one) => ({ ...one, provides: ['containerd'], conflicts: ['containerd', 'runc'] })),
    ...preinstalled(
      `cri-tools ${minorOf(release)}.0-1.1|kubeadm ${version} cri-tools|kubectl ${version}|` +
        `kubelet ${version} conntrack kubernetes-cni|kubernetes-cni ${componentsOf(release).cniPlugins}-1.1`,
      `${kubernetesRepositoryOf(release)}deb/NAME_VERSION_amd64.deb`,
    ),
  ];
}

/** Sorts packages by name. */
export const sortPackages = <T extends PackageOffer>(packages: Iterable<T>): readonly T[] =>
  [...packages].sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));

/** Returns the installed packages, by name. */
export function installedPackages(files: Files): Map<string, InstalledPackage> {
  const written = (files.read(pathOn(files)) ?? '')
    .split('\n\n')
    .filter(Boolean)
    .map((paragraph) => ({
      ...readOffer(paragraph, controlField(paragraph, 'Origin')),
      isHeld: controlField(paragraph, 'Status').startsWith('hold'),
      isAutomatic: controlField(paragraph, 'Auto-Installed') === '1',
    }));
  const all = written.length > 0 ? written : sortPackages(initialPackages(files));
  return new Map(all.map((one) => [one.name, one]));
}

/** Formats a package's paragraph in the status file. */
export const statusText = (one: InstalledPackage): string =>
  Object.entries({
    Package: one.name,
    Status: `${one.isHeld ? 'hold' : 'install'} ok installed`,
    'Installed-Size': one.installedSize,
    Architecture: 'amd64',
    Version: one.version,
    Provides: one.provides.join(', '),
    Depends: one.depends.join(', '),
    Conflicts: one.conflicts.join(', '),
    Origin: one.from,
    Filename: one.url,
    'Auto-Installed': Number(one.isAutomatic),
  })
    .map(([name, value]) => (value ? `${name}: ${value}\n` : ''))
    .join('');

/** Returns dpkg's database of a node at `release`, with the holds that kubeadm's installation guide sets. */
export function nodePackageDatabase(release: string): FileTable {
  const held = ['kubeadm', 'kubectl', 'kubelet'];
  const packages = nodePackages(release).map((one) => ({
    ...one,
    isHeld: held.includes(one.name),
  }));
  return { [dpkgDatabase]: sortPackages(packages).map(statusText).join('\n') };
}

/** Records a package as installed, or as removed if `one` is undefined. */
export function recordPackage(files: Files, name: string, one: InstalledPackage | undefined): void {
  const installed = installedPackages(files);
  if (one === undefined) installed.delete(name);
  else installed.set(name, one);
  const path = pathOn(files);
  files.makeDirectory(parentOf(path));
  files.write(path, sortPackages(installed.values()).map(statusText).join('\n'));
}
