/** Parses the world of a lesson or a task, with its `version`, `earlierVersions` and `random`. */
import { findRelease, minorOf, releases } from '../../lib/kubernetes/releases.ts';
import {
  missingReleaseText,
  releaseOfWorld,
  versionOfWorld,
  worldAt,
} from '../../lib/kubernetes/world-name.ts';
import type { LessonWorld } from '../lesson-world.ts';
import type { YamlPart } from './yaml-part.ts';
import { isObject } from '../../lib/json.ts';

export const worldKeys = ['version', 'earlierVersions', 'random'] as const;

/** @param name the world's name, which may end in `@VERSION`. The checker reports an unknown one. */
export function readWorld(
  name: string,
  seed: number,
  fields: Partial<Record<(typeof worldKeys)[number], YamlPart>>,
): LessonWorld {
  const named = versionOfWorld(name);
  if (named !== undefined) fields.version?.report(`the world "${name}" already names a version`);
  const version = fields.version ? readVersion(fields.version) : named;
  const release = version && findRelease(version);
  const exact = release ? worldAt(name, release) : name;
  const earlier = fields.earlierVersions?.items().map(readEarlierVersion) ?? [];
  const accepted = [version ?? [], earlier.map((each) => each.version)].flat().flatMap(releasesOf);
  const otherReleases = accepted.filter((each) => each !== releaseOfWorld(exact));
  const values = earlier.flatMap((each) =>
    each.replace.length === 0
      ? []
      : releasesOf(each.version)
          .filter((other) => otherReleases.includes(other))
          .map((other) => [other, Object.fromEntries(each.replace)] as const),
  );
  const random = fields.random?.oneOf(['by-purpose', 'shared'] as const);
  if (random === 'by-purpose' && version === undefined)
    fields.random?.report('"random: by-purpose" needs a "version" of Kubernetes');
  return {
    name: exact,
    seed,
    ...(random === 'by-purpose' && { random }),
    ...(otherReleases.length > 0 && { otherReleases }),
    ...(values.length > 0 && { earlierValues: Object.fromEntries(values) }),
  };
}

function readEarlierVersion(part: YamlPart): { version: string; replace: [string, string][] } {
  if (!isObject(part.data())) return { version: readVersion(part), replace: [] };
  const { version, replace } = part.fields(['version', 'replace']);
  return { version: readVersion(version), replace: readReplacements(replace) };
}

/** Parses `replace`: today's version numbers, each with the earlier one. */
export function readReplacements(part: YamlPart): [string, string][] {
  const entries = part.entries();
  for (const [today, earlier] of entries) {
    if (!/^v?\d+(\.\d+)+$/.test(today))
      earlier.report(`"${today}" is not a version number, such as 2.4`);
    if (entries.some(([other]) => other === earlier.text()))
      earlier.report(`"${earlier.text()}" is both today's value and an earlier one`);
  }
  return entries.map(([today, earlier]) => [today, earlier.text()]);
}

/** Returns a version as it is written, and reports it if it is not simulated. */
export function readVersion(part: YamlPart): string {
  const version = part.text();
  if (version !== '' && findRelease(version) === undefined)
    part.report(missingReleaseText(version));
  return version;
}

/** Returns every release that a version may have selected, also before the table grew. */
function releasesOf(version: string): readonly string[] {
  const release = findRelease(version);
  if (release === undefined) return [];
  const [, minor, patch] = version.split('.');
  if (patch !== undefined) return [release];
  return releases.filter((each) => minor === undefined || minorOf(each) === minorOf(release));
}
