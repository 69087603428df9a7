/** Converts between an incident's name, its code in a link, and its lesson id. */

export const incidentLevels = [1, 2, 3] as const;
/** 1 has one cause; 2 has two in the shop; 3 has one in the shop and one in the cluster. */
export type IncidentLevel = (typeof incidentLevels)[number];

/** The edition of the bank for new random incidents. A code without an edition always means 1. */
export const newestIncidentEdition = 1;
export const maxSeedLength = 24;

/** Determines an incident completely. */
export interface IncidentName {
  /** Lowercase words or numbers of any script, joined by hyphens. */
  readonly seed: string;
  readonly level: IncidentLevel;
  readonly edition: number;
}

/** Parses `SEED`, `SEED.LEVEL` or `SEED.LEVEL.EDITION`, in any letter case. Returns undefined if it is invalid. */
export function parseIncidentCode(code: string): IncidentName | undefined {
  const normalized = code.normalize('NFKC').trim().toLowerCase().replaceAll('。', '.');
  const [, words = '', level = '1', edition = '1'] =
    /^([\p{L}\p{M}\p{N}\s_-]+)(?:\.([1-3])(?:\.([1-9]\d?))?)?$/u.exec(normalized) ?? [];
  const seed = words.match(/[^\s_-]+/g)?.join('-');
  if (seed === undefined || seed.length > maxSeedLength) return undefined;
  return { seed, level: Number(level) as IncidentLevel, edition: Number(edition) };
}

/** Returns the shortest code of an incident. */
export function incidentCodeOf({ seed, level, edition }: IncidentName): string {
  if (edition > 1) return `${seed}.${level}.${edition}`;
  return level > 1 ? `${seed}.${level}` : seed;
}

/** Returns `incident-EDITION-LEVEL-SEED`. A `u` after the level marks a seed in base-36 code units. */
export function incidentIdOf({ seed, level, edition }: IncidentName): string {
  if (/^[a-z0-9-]+$/.test(seed)) return `incident-${edition}-${level}-${seed}`;
  const units = seed.split('').map((unit) => unit.charCodeAt(0).toString(36));
  return `incident-${edition}-${level}u-${units.join('-')}`;
}

/** Returns the incident that a lesson id names; undefined for any other lesson. */
export function parseIncidentId(id: string): IncidentName | undefined {
  const [, edition, level, isEncoded, written] =
    /^incident-(\d+)-(\d)(u?)-(.{1,200})$/.exec(id) ?? [];
  if (written === undefined) return undefined;
  const seed = isEncoded
    ? String.fromCharCode(...written.split('-').map((unit) => Number.parseInt(unit, 36)))
    : written;
  const name = parseIncidentCode(`${seed}.${level}.${edition}`);
  return name !== undefined && incidentIdOf(name) === id ? name : undefined;
}
