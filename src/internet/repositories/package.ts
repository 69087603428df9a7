/** A package as its repository has it. Lists and archives have one form for apt and for dnf. */
import type { FileTable } from '../../host/index.ts';
import type { SigningKey } from '../../shell/commands/packages/machine/keys.ts';

export interface Package {
  readonly name: string;
  readonly version: string;
  /** kB to fetch, and on the disk. */
  readonly size: readonly [download: number, installed: number];
  readonly depends?: readonly string[];
  /** Other names under which it may be asked for. */
  readonly provides?: readonly string[];
  /** Packages that cannot be on a machine with it. */
  readonly conflicts?: readonly string[];
  readonly files?: FileTable;
  /** Its services. Debian's way is to start them, Red Hat's to leave that to the administrator. */
  readonly units?: readonly string[];
  /** Files that somebody may have changed: they stay as they are. */
  readonly settings?: readonly string[];
  /** There is such a package, and it does nothing here. */
  readonly isAbsent?: boolean;
}

/** What a client of packages finds at an address. */
export interface Repository {
  /** Who signs it. */
  readonly key: SigningKey;
  /** Sizes of its first file and of its list, in kB. */
  readonly sizes: readonly [release: number, list: number];
  readonly packages: readonly Package[];
}

/** What its archive is called. */
export const fileNameOf = ({ name, version }: Package, isRpm: boolean): string =>
  isRpm ? `${name}-${version}.x86_64.rpm` : `${name}_${version}_amd64.deb`;

/** One paragraph, as `Packages` files have it. */
export function controlText(one: Package, isRpm: boolean): string {
  const names = (field: string, list: readonly string[] = []) =>
    list.length === 0 ? '' : `${field}: ${list.join(', ')}\n`;
  return (
    `Package: ${one.name}\nVersion: ${one.version}\nArchitecture: amd64\n` +
    names('Depends', one.depends) +
    names('Provides', one.provides) +
    names('Conflicts', one.conflicts) +
    `Installed-Size: ${one.size[1]}\nSize: ${one.size[0]}\nFilename: ${fileNameOf(one, isRpm)}\n` +
    (one.isAbsent === true ? 'Simulated: no\n' : '')
  );
}

/** What is in a package's archive. @param url where it lies. */
export function archiveText(one: Package, url: string): string {
  const { files = {}, units = [], settings = [] } = one;
  const control = controlText(one, false).replace(/^Filename: .*/m, () => `Filename: ${url}`);
  return JSON.stringify({ control, files, units, settings });
}
