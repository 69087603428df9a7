/** The world in a frozen file, with every release of Kubernetes whose sessions count. */
import { releases } from '../../lib/kubernetes/releases.ts';
import { releaseOfWorld } from '../../lib/kubernetes/world-name.ts';
import { acceptedReleases, type LessonWorld } from '../lesson-world.ts';
import { flowMap, flowText } from '../read/flow-yaml.ts';
import { readReplacements } from '../read/world-part.ts';
import type { YamlPart } from '../read/yaml-part.ts';

export function formatWorld(world: LessonWorld): string {
  const accepted = acceptedReleases(world);
  const replace = accepted.flatMap((release) => {
    const values = Object.entries(world.earlierValues?.[release] ?? {});
    const yaml = flowMap(values.map(([today, earlier]) => [today, flowText(earlier)]));
    return values.length === 0 ? [] : [[release, yaml] as const];
  });
  return flowMap([
    ['name', flowText(world.name)],
    ['seed', String(world.seed)],
    ['accepts', `[${accepted.join(', ')}]`],
    ...(replace.length === 0 ? [] : [['replace', flowMap(replace)] as const]),
  ]);
}

export function readFrozenWorld(part: YamlPart): LessonWorld {
  const { name, seed, accepts, replace } = part.fields(['name', 'seed', 'accepts'], ['replace']);
  const values = replace
    ?.entries()
    .map(([release, each]) => [release, Object.fromEntries(readReplacements(each))] as const);
  return {
    name: name.text(),
    seed: seed.count(),
    otherReleases: accepts.items().map((each) => each.text()),
    earlierValues: Object.fromEntries(values ?? []),
  };
}

/** Returns today's world, which also accepts the frozen one's releases, with their replacements. */
export function withFrozenReleases(today: LessonWorld, frozen: LessonWorld): LessonWorld {
  const accepted = new Set([today, frozen].flatMap(acceptedReleases));
  const otherReleases = releases.filter(
    (release) => accepted.has(release) && release !== releaseOfWorld(today.name),
  );
  const values = releases.flatMap((release) => {
    const own = { ...frozen.earlierValues?.[release], ...today.earlierValues?.[release] };
    return Object.keys(own).length === 0 ? [] : [[release, own] as const];
  });
  return {
    name: today.name,
    seed: today.seed,
    ...(today.random && { random: today.random }),
    ...(otherReleases.length > 0 && { otherReleases }),
    ...(values.length > 0 && { earlierValues: Object.fromEntries(values) }),
  };
}
