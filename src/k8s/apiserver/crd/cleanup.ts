/**
 * Deletes all custom resources of a terminating definition, and waits until they are gone. Follows
 * apiextensions-apiserver pkg/controller/finalizer/crd_finalizer.go (deleteInstances).
 */
import { StatusError } from '../../../api/status.ts';
import type { CustomResourceDefinition } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Reason } from '../../client/reason.ts';
import { type DeleteOptions, deleteObject } from '../deletion.ts';
import { type Server, pause, readRange } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import type { StoredEntry } from '../stored.ts';
import { terminating } from './conditions.ts';
import type { Condition } from './names.ts';
import { loopbackContext } from './loopback-context.ts';

const pollMs = 5_000;
const timeoutMs = 60_000;

const options: DeleteOptions = {
  isDryRun: false,
  gracePeriodSeconds: undefined,
  policy: undefined,
  preconditions: {},
};

/** Returns the resulting Terminating condition, which is `True` if some resources remain. */
export function* deleteInstances(
  server: Server,
  { metadata }: CustomResourceDefinition,
): Coroutine<Condition> {
  const resource = server.registry.customOf(metadata.name)[0];
  if (resource !== undefined) {
    for (const entry of yield* listAll(server, resource)) {
      yield* deleteInstance(server, resource, entry, metadata.name);
    }
    for (let waited = 0; ; waited += pollMs) {
      const { length } = yield* listAll(server, resource);
      if (length === 0) break;
      if (waited >= timeoutMs) {
        const message =
          'could not confirm zero CustomResources remaining: context deadline exceeded';
        return terminating('True', 'InstanceDeletionCheck', message);
      }
      yield* pause(pollMs);
    }
  }
  return terminating('False', 'InstanceDeletionCompleted', 'removed all instances');
}

function* listAll(server: Server, resource: Resource): Coroutine<readonly StoredEntry[]> {
  const { kvs } = yield* readRange({ key: resource.prefix, end: resource.prefixEnd });
  return kvs.map((kv) => (resource.reader ?? server.reader).read(kv));
}

function* deleteInstance(
  server: Server,
  resource: Resource,
  { key, object }: StoredEntry,
  definition: string,
): Coroutine {
  const { name, namespace = '' } = object.metadata;
  const because: Reason = ['the definition {} is being deleted', definition];
  const context = loopbackContext(server, resource, { name, namespace }, because);
  try {
    yield* deleteObject(context, resource, { key, name }, options);
  } catch (problem) {
    // An object that is already gone is not an error.
    if (!(problem instanceof StatusError) || problem.status.code !== 404) throw problem;
  }
}
