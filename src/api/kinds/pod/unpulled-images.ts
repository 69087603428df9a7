/** The images that a Pod still waits for. */
import type { Pod } from '../../types.gen.ts';
import { isPodFinished } from './queries.ts';

/** Whether a container's reason for waiting is an image that the node cannot get. */
export const isPullFailure = (reason = ''): boolean =>
  /^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull)$/.test(reason);

/** Returns the images of the containers that failed to pull, or that have not yet had their turn. */
export function unpulledImagesOf(pod: Pod): readonly { image: string; hasFailed: boolean }[] {
  const { metadata, spec, status } = pod;
  if (metadata.deletionTimestamp !== undefined || isPodFinished(pod)) return [];
  const statuses = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ];
  const all = [
    ...(spec.initContainers ?? []),
    ...spec.containers,
    ...(spec.ephemeralContainers ?? []),
  ];
  return all.flatMap(({ name, image = '' }) => {
    const own = statuses.find((one) => one.name === name);
    const hasFailed = isPullFailure(own?.state?.waiting?.reason);
    return hasFailed || !own?.imageID ? { image, hasFailed } : [];
  });
}
