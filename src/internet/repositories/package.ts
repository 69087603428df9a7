/** A package in a repository. Lists and archives have the same format for apt and dnf. */
import type { FileTable } from '../../host/index.ts';
import type { SigningKey } from '../../shell/commands/packages/machine/keys.ts';

export interface Package {
  readonly name: string;
  readonly version: string;
  /** The download size and the installed size, in kB. */
  readonly size: readonly [download: number, installed: number];
  readonly depends?: readonly string[];
  /** Other names under which it can be installed. */
  readonly provides?: readonly string[];
  /** Packages that cannot be installed together with it. */
  readonly conflicts?: readonly string[];
  readonly files?: FileTable;
  /** Its symbolic links: path → target. */
  readonly links?: FileTable;
  /** Its services. Debian starts them on installation; Red Hat does not. */
  readonly units?: readonly string[];
  /** Whether Debian only enables its services, without a message, and does not start them. */
  readonly isOnlyEnabled?: boolean;
  /** Configuration files, which are not overwritten since the user may have changed them. */
  readonly settings?: readonly string[];
  /** The system groups that its installation creates. */
  readonly groups?: readonly string[];
  /** Set for a package that exists in reality but is not simulated. */
  readonly isAbsent?: boolean;
}

/** The contents of a repository. */
export interface Repository {
  /** The key that signs it. */
  readonly key: SigningKey;
  /** The sizes of its release file and of its package list, in kB. */
  readonly sizes: readonly [release: number, list: number];
  readonly packages: readonly Package[];
}

/** Returns the file name of a package's archive. */
export const fileNameOf = ({ name, version }: Package, isRpm: boolean): string =>
  isRpm ? `${name}-${version}.x86_64.rpm` : `${name}_${version}_amd64.deb`;

/** Returns a package's paragraph in a `Packages` file. */
export function controlText(entry: Package, isRpm: boolean): string {
  const names = (field: string, list: readonly string[] = []) =>
    list.length === 0 ? '' : `${field}: ${list.join(', ')}\n`;
  return (
    `Package: ${entry.name}\nVersion: ${entry.version}\nArchitecture: amd64\n` +
    names('Depends', entry.depends) +
    names('Provides', entry.provides) +
    names('Conflicts', entry.conflicts) +
    `Installed-Size: ${entry.size[1]}\nSize: ${entry.size[0]}\nFilename: ${fileNameOf(entry, isRpm)}\n` +
    (entry.isAbsent === true ? 'Simulated: no\n' : '')
  );
}

/**
 * Returns the contents of a package's archive.
 * @param url the archive's URL.
 */
export function archiveText(entry: Package, url: string): string {
  const { files = {}, units = [], settings = [], groups, isOnlyEnabled, links } = entry;
  const control = controlText(entry, false).replace(/^Filename: .*/m, () => `Filename: ${url}`);
  return JSON.stringify({ control, files, units, settings, groups, isOnlyEnabled, links });
}
