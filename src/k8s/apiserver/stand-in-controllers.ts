/**
 * Gives a stand-in to each controller that a downloaded manifest or chart installs.
 *
 * Simplified (Container images): If a workload has its own ServiceAccount, and an image that a
 * downloaded file names and Kubarium lacks, that image gets a stand-in. Its custom resources are
 * stored without effect, its webhooks are skipped, and it starts without the Secrets that the real
 * program would create.
 */
import { allContainersOf } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Pod, PodSpec, Service } from '../../api/types.gen.ts';
import type { Machine } from '../../host/index.ts';
import { findPublicImage } from '../../host/runtime/distribution/hub.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import { fullNameOf, parseReference } from '../../host/runtime/reference.ts';
import {
  isInStandInDownload,
  isStandInController,
  standInNamed,
  standInOptionsOf,
  type StandInOptions,
  standInPrefix,
} from '../../host/runtime/stand-ins.ts';
import { objectsOf } from './admission/namespace-contents.ts';
import type { RequestContext, Server } from './request-context.ts';
import { addonOfImage } from '../../host/runtime/addon-releases.ts';
import { hasCorrection } from '../../lib/corrections.ts';

/** Many controllers read these groups, but a built-in add-on can act on them. */
const simulatedGroups = new Set(['gateway.networking.k8s.io', 'metallb.io']);

/** The images of courses that exit if a controller uses them: Envoy has no xDS, and git-sync cannot clone. */
const partialImage = /\/(envoy|git-sync)$/;

/** Creates the stand-ins of a workload that a user writes, or warns of a stand-in's custom resource. */
export function noteStandInControllers(
  { server, user, route, warnings }: RequestContext,
  object: ApiObject,
): void {
  const { machine } = server.process;
  const kind = route.resource?.kind;
  if (machine.downloads.isEmpty || kind === undefined) return;
  if (/^system:(kube-|node:|apiserver|serviceaccount:kube-system:)/.test(user.name)) return;
  if (kind.custom !== undefined) {
    if (hasStandInController(machine, kind.group))
      warnings.push(
        `The controller of ${kind.group} is a stand-in in Kubarium, so this ${kind.kind} has no effect.`,
      );
    return;
  }
  const spec = (object as { spec?: { template?: { spec?: PodSpec } } }).spec?.template?.spec;
  if (spec === undefined || (spec.serviceAccountName || 'default') === 'default') return;
  for (const { image = '' } of allContainersOf(spec)) {
    if (addStandIn(machine, image))
      warnings.push(
        `Kubarium lacks ${image}, so a stand-in runs in its place. It does no work, and its custom resources will have no effect.`,
      );
  }
}

/** Returns whether the image got a new stand-in. */
function addStandIn(machine: Machine, image: string): boolean {
  const published = publishedOf(machine);
  const reference = parseReference(image);
  if (published === undefined || typeof reference === 'string') return false;
  const { repository } = reference;
  const name = fullNameOf(reference);
  if (standInNamed(machine, name) !== undefined) return false;
  const found = findPublicImage({ machine, registry: published.registry }, repository, reference);
  const isLacking =
    typeof found === 'string'
      ? found === 'lacking'
      : found.yieldsToStandIn && partialImage.test(found.repository);
  if (!isLacking) return false;
  if (addonOfImage(image) && hasCorrection(machine, 'laterImages')) return false;
  // A chart builds the image's name from several values.
  const downloads = machine.downloads.containing(repository.replace(/.*\//, ''));
  if (downloads.length > 0)
    published.publish(standInPrefix + name, {
      ...standInOptionsOf(machine, name),
      downloads,
    } satisfies StandInOptions);
  return downloads.length > 0;
}

/** Whether the file that installed a stand-in names an API group, as a controller's roles do. */
function hasStandInController(machine: Machine, group: string): boolean {
  return !simulatedGroups.has(group) && isInStandInDownload(machine, group);
}

/** Whether a Service selects a stand-in controller's Pods. */
export function leadsToStandIn(server: Server, { metadata, spec }: Service): boolean {
  const { machine } = server.process;
  const selector = Object.entries(spec?.selector ?? {});
  if (machine.downloads.isEmpty || selector.length === 0) return false;
  return objectsOf<Pod>(server, 'pods', metadata.namespace).some(
    (pod) =>
      selector.every(([key, value]) => pod.metadata.labels?.[key] === value) &&
      pod.spec.containers.some(({ image }) => isStandInController(machine, image)),
  );
}
