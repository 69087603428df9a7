/**
 * Dependency resolution, shared by apt and dnf.
 *
 * Simplified (Packages): A package depends on other packages by name only, not on their versions.
 */
import { sortPackages, type InstalledPackage } from './database.ts';
import type { PackageOffer } from './lists.ts';

/** The installed and the available packages of a machine. */
export interface PackageCatalogue {
  readonly installed: ReadonlyMap<string, InstalledPackage>;
  readonly offers: readonly PackageOffer[];
}

/** A package to install, which may replace another version. */
export interface PackageChange {
  readonly kind: 'install' | 'upgrade' | 'downgrade' | 'reinstall';
  readonly offer: PackageOffer;
  readonly old: InstalledPackage | undefined;
  /** False if it is installed only as a dependency. */
  readonly isWanted: boolean;
}

export interface Transaction {
  /** In installation order: each package comes after its dependencies. */
  readonly changes: readonly PackageChange[];
  readonly removals: readonly InstalledPackage[];
}

/** An unmet dependency or a conflict. */
export interface UnmetRelation {
  readonly of: PackageOffer;
  readonly relation: 'Depends' | 'Conflicts';
  readonly other: string;
}

/** Compares by epoch, then number by number. Returns a negative number if `a` is older. */
export function compareVersions(a: string, b: string): number {
  const numbers = (version: string) =>
    ((version.includes(':') ? version : `0:${version}`).match(/\d+/g) ?? []).map(Number);
  const [left, right] = [numbers(a), numbers(b)];
  const at = left.findIndex((number, i) => number !== right[i]);
  return at < 0 ? left.length - right.length : (left[at] ?? 0) - (right[at] ?? -1);
}

const providesName = (one: PackageOffer, name: string): boolean =>
  one.name === name || one.provides.includes(name);

/**
 * Returns a package's versions, newest first. For a virtual package, returns those of its
 * providers.
 */
export function versionsOf({ offers }: PackageCatalogue, name: string): readonly PackageOffer[] {
  const own = offers.filter((one) => one.name === name);
  return (own.length > 0 ? own : offers.filter((one) => providesName(one, name))).sort((a, b) =>
    compareVersions(b.version, a.version),
  );
}

/** Returns the newest version of each installed package that can be upgraded. */
export const availableUpgrades = (catalogue: PackageCatalogue): readonly PackageOffer[] =>
  [...catalogue.installed.values()].flatMap(({ name, version }) =>
    versionsOf(catalogue, name)
      .slice(0, 1)
      .filter((one) => one.name === name && compareVersions(one.version, version) > 0),
  );

function kindOf(
  { version }: PackageOffer,
  old: InstalledPackage | undefined,
): PackageChange['kind'] {
  if (old === undefined) return 'install';
  const order = compareVersions(version, old.version);
  return order === 0 ? 'reinstall' : order > 0 ? 'upgrade' : 'downgrade';
}

const conflicts = (a: PackageOffer, b: PackageOffer): boolean =>
  a.conflicts.includes(b.name) || b.conflicts.includes(a.name);

/**
 * Plans the installation of packages and their dependencies, and the removal of conflicting ones.
 */
export function planInstall(
  catalogue: PackageCatalogue,
  wanted: readonly PackageOffer[],
): Transaction | UnmetRelation {
  const present = [...catalogue.installed.values()];
  const selected = new Map(wanted.map((offer) => [offer.name, offer]));
  // Iterating over a Map also visits the entries added during the loop.
  for (const offer of selected.values()) {
    const conflicting = [...selected.values()].find((one) => conflicts(offer, one));
    if (conflicting !== undefined)
      return { of: offer, relation: 'Conflicts', other: conflicting.name };
    for (const other of offer.depends) {
      const staying = present.filter((one) => !conflicts(offer, one));
      if ([...staying, ...selected.values()].some((one) => providesName(one, other))) continue;
      const [needed] = versionsOf(catalogue, other);
      if (needed === undefined) return { of: offer, relation: 'Depends', other };
      selected.set(needed.name, needed);
    }
  }
  const all = sortPackages(selected.values());
  const seen = new Set<PackageOffer>();
  const after = (offer: PackageOffer): readonly PackageOffer[] => {
    if (seen.has(offer)) return [];
    seen.add(offer);
    const needs = all.filter((one) => offer.depends.some((name) => providesName(one, name)));
    return [...needs.flatMap(after), offer];
  };
  const changes = all.flatMap(after).map((offer) => {
    const old = catalogue.installed.get(offer.name);
    return { kind: kindOf(offer, old), offer, old, isWanted: wanted.includes(offer) };
  });
  const displaced = present.filter((one) => all.some((offer) => conflicts(offer, one)));
  return { changes, removals: planRemoval(catalogue, displaced) };
}

const needs = (one: PackageOffer, other: PackageOffer): boolean =>
  one.depends.some((name) => providesName(other, name));

/** Returns the given packages and all that depend on them. */
export function planRemoval(
  { installed }: PackageCatalogue,
  unwanted: readonly InstalledPackage[],
): InstalledPackage[] {
  const removing = new Set(unwanted);
  for (const gone of removing)
    for (const one of installed.values()) if (needs(one, gone)) removing.add(one);
  return [...removing];
}

/** Returns the automatically installed packages that nothing needs after these removals. */
export function findOrphans(
  { installed }: PackageCatalogue,
  removing: readonly InstalledPackage[],
): InstalledPackage[] {
  const rest = [...installed.values()].filter((one) => !removing.includes(one));
  const kept = new Set(rest.filter(({ isAutomatic, isHeld }) => isHeld || !isAutomatic));
  for (const one of kept) for (const other of rest) if (needs(one, other)) kept.add(other);
  return rest.filter((one) => !kept.has(one));
}

/** Returns the download size and the change in disk usage, in kB. */
export function transactionSizes({ changes, removals }: Transaction): {
  fetched: number;
  growth: number;
} {
  const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
  const grown = ({ offer, old }: PackageChange) => (old === undefined ? offer.installedSize : 0);
  return {
    fetched: sum(changes.map(({ offer }) => offer.size)),
    growth: sum(changes.map(grown)) - sum(removals.map(({ installedSize }) => installedSize)),
  };
}
