/** The label and annotations that tie an object to a release. Follows helm/helm pkg/action/validate.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { type JsonObject, isObject } from '../../../lib/json.ts';
import { type Info, metadataOf } from '../../kubectl/targets.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import type { Release } from './release.ts';

const ownerMetadata = ({ name, namespace }: Release) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
});

/** Marks objects as belonging to a release. */
export const withOwner = (infos: readonly Info[], release: Release): Info[] =>
  infos.map((info) => {
    const metadata = { ...(info.object['metadata'] as JsonObject) };
    for (const [key, added] of Object.entries(ownerMetadata(release))) {
      const own = metadata[key];
      metadata[key] = { ...(isObject(own) ? own : {}), ...added };
    }
    return { ...info, object: { ...info.object, metadata } };
  });

function ownershipProblems(object: JsonObject, release: Release): string[] {
  return (['labels', 'annotations'] as const).flatMap((map) =>
    Object.entries(ownerMetadata(release)[map]).flatMap(([key, wanted]) => {
      const actual = metadataOf(object)[map]?.[key];
      if (actual === wanted) return [];
      const problem =
        actual === undefined
          ? `missing key "${key}": must be set to "${wanted}"`
          : `key "${key}" must equal "${wanted}": current value is "${actual}"`;
      return `${map.slice(0, -1)} validation error: ${problem}`;
    }),
  );
}

/**
 * Returns the objects that exist already, and that the release adopts. Unless `takesOwnership`, it
 * throws if one of them does not belong to the release.
 */
export function* findAdopted(
  cluster: Cluster,
  infos: readonly Info[],
  { release, takesOwnership }: { release: Release; takesOwnership: boolean },
): Coroutine<Info[]> {
  const adopted: Info[] = [];
  for (const info of infos) {
    const shown = `${info.resource.kind} "${info.name}" in namespace "${info.namespace}"`;
    const failure = `could not get information about the resource ${shown}`;
    const live = yield* prefixErrors(failure, cluster.get(info));
    if (live === undefined) continue;
    const problems = takesOwnership ? [] : ownershipProblems(live, release);
    if (problems.length > 0) {
      throw new HelmError(
        `${shown} exists and cannot be imported into the current release: ` +
          `invalid ownership metadata; ${problems.join('; ')}`,
      );
    }
    adopted.push(info);
  }
  return adopted;
}
