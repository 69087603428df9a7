/**
 * Resolves a Pod's PersistentVolumeClaim to its PersistentVolume through the API server. Upstream:
 * pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go.
 */
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import { objectPath, type Resource, resources } from '../client/resources.ts';
import type { ApiResponse } from '../client/wire.ts';
import { responseErrorMessage } from './object-reader.ts';
import { waitFor } from './task.ts';

/** Thrown when a volume cannot be mounted. */
export class MountError extends Error {
  override readonly name = 'MountProblem';
}

/** Thrown while a volume waits to be attached. The attach-detach controller's Events explain that. */
export class NotAttachedError extends MountError {}

/** Returns the volume of a claim. Throws a MountError if the claim is missing or not bound. */
export function* getClaimedVolume(
  client: ApiClient | undefined,
  pod: Pod,
  claimName: string,
): Coroutine<PersistentVolume> {
  const key = `${pod.metadata.namespace}/${claimName}`;
  const fail = (why: string): never => {
    throw new MountError(`error processing PVC ${key}: ${why}`);
  };
  if (client === undefined) return fail('no API client');
  const claim = yield* read<PersistentVolumeClaim>(client, resources.PersistentVolumeClaim, key);
  if (typeof claim === 'string') return fail(`failed to fetch PVC from API server: ${claim}`);
  if (claim.metadata.deletionTimestamp !== undefined) return fail('PVC is being deleted');
  const { volumeName } = claim.spec;
  if (claim.status?.phase !== 'Bound' || !volumeName) return fail('PVC is not bound');
  const volume = yield* read<PersistentVolume>(client, resources.PersistentVolume, volumeName);
  if (typeof volume === 'string')
    return fail(`failed to fetch PV ${volumeName} from API server: ${volume}`);
  if (volume.spec.claimRef?.uid !== claim.metadata.uid) {
    return fail(`PV ${volumeName} is not bound to this PVC`);
  }
  return volume;
}

const read = <T>(client: ApiClient, resource: Resource, key: string): Coroutine<T | string> =>
  readObject(client, objectPath(resource, key));

/** Returns the object at a path of the API, or an error. */
export function* readObject<T>(client: ApiClient, path: string): Coroutine<T | string> {
  const response = yield* waitFor<ApiResponse>((done) =>
    client.request({ method: 'GET', path }, done),
  );
  return isOk(response) ? (response.body as unknown as T) : responseErrorMessage(response);
}
