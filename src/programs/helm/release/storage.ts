/**
 * Stores each revision of a release in a Secret of its namespace. Follows helm/helm
 * pkg/storage/storage.go and pkg/storage/driver/secrets.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { ServerError } from '../../kubectl/errors.ts';
import { itemsOf, metadataOf } from '../../kubectl/targets.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, notSimulatedError, wrapError } from '../errors.ts';
import { type Release, decodeRelease, encodeRelease, releaseNameProblem } from './release.ts';

export const systemLabels = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];

export const releaseNotFound = 'release: not found';

const secretName = ({ name, version }: Release): string => `sh.helm.release.v1.${name}.v${version}`;

const secretsPath = (namespace: string): string =>
  namespace === '' ? '/api/v1/secrets' : `/api/v1/namespaces/${namespace}/secrets`;

export class ReleaseStorage {
  private readonly helm: HelmContext;

  constructor(helm: HelmContext) {
    this.helm = helm;
    const driver = helm.process.env['HELM_DRIVER'] ?? '';
    if (!/^(secrets?)?$/.test(driver)) throw notSimulatedError(`HELM_DRIVER=${driver}`);
  }

  /** Returns every revision of every release in a namespace, or in all if it is empty. */
  list(namespace: string): Coroutine<Release[]> {
    return this.query(namespace, 'owner=helm', 'list: failed to list');
  }

  /** Returns a release's revisions, the oldest first. The list is empty if there is none. */
  *history(name: string): Coroutine<Release[]> {
    const selector = `name=${name},owner=helm`;
    const failure = 'query: failed to query with labels';
    const revisions = yield* this.query(this.helm.namespace, selector, failure);
    return revisions.toSorted((a, b) => a.version - b.version);
  }

  /** Returns one revision, or the last if `version` is 0. Throws if there is none. */
  *get(name: string, version = 0): Coroutine<Release> {
    if (releaseNameProblem(name) !== undefined)
      throw new HelmError(`releaseContent: Release name is invalid: ${name}`);
    const history = yield* this.history(name);
    const found = version <= 0 ? history.at(-1) : history.find((one) => one.version === version);
    if (found === undefined) throw new HelmError(releaseNotFound);
    return found;
  }

  /** Stores a new revision. @param maxHistory how many revisions to keep; 0 keeps all. */
  *create(release: Release, maxHistory = 0): Coroutine {
    if (maxHistory > 0) yield* this.prune(release.name, maxHistory - 1);
    const body = this.secretOf(release, 'createdAt');
    try {
      yield* this.helm.kube.request({ method: 'POST', path: secretsPath(release.namespace), body });
    } catch (error) {
      const exists = error instanceof ServerError && error.status.reason === 'AlreadyExists';
      throw exists
        ? new HelmError('release: already exists')
        : wrapError('create: failed to create', error);
    }
  }

  *update(release: Release): Coroutine {
    const path = `${secretsPath(release.namespace)}/${secretName(release)}`;
    const body = this.secretOf(release, 'modifiedAt');
    try {
      yield* this.helm.kube.request({ method: 'PUT', path, body });
    } catch (error) {
      throw wrapError('update: failed to update', error);
    }
  }

  /** Like `update`, but only warns of a failure. */
  *record(release: Release): Coroutine {
    try {
      yield* this.update(release);
    } catch (error) {
      const fields = { name: release.name, revision: String(release.version) };
      this.helm.log('WARN', 'failed to update release', { ...fields, error: messageOf(error) });
    }
  }

  /** Marks the revisions that are deployed as superseded. */
  *supersedeDeployed(name: string): Coroutine {
    for (const revision of yield* this.history(name)) {
      if (revision.info.status !== 'deployed') continue;
      revision.info.status = 'superseded';
      yield* this.record(revision);
    }
  }

  *delete(release: Release): Coroutine {
    const path = `${secretsPath(release.namespace)}/${secretName(release)}`;
    yield* this.helm.kube.request({ method: 'DELETE', path });
  }

  /** Deletes the oldest revisions until `count` are left, but never the deployed one. */
  private *prune(name: string, count: number): Coroutine {
    const history = yield* this.history(name);
    const deployed = history.findLast(({ info }) => info.status === 'deployed');
    const oldest = history.filter((revision) => revision !== deployed);
    for (const revision of oldest.slice(0, Math.max(0, history.length - count)))
      yield* this.delete(revision);
  }

  private *query(namespace: string, labelSelector: string, failure: string): Coroutine<Release[]> {
    try {
      const path = secretsPath(namespace);
      const list = yield* this.helm.kube.request({ path, query: { labelSelector } });
      return itemsOf(list).flatMap((secret) => {
        const data = (secret['data'] as JsonObject | undefined)?.['release'] ?? '';
        return decodeRelease(String(data), metadataOf(secret).labels ?? {}) ?? [];
      });
    } catch (error) {
      throw wrapError(failure, error);
    }
  }

  private secretOf(release: Release, timeLabel: string): JsonObject {
    const labels = {
      [timeLabel]: String(Math.floor(this.helm.nowMs / 1000)),
      ...release.labels,
      name: release.name,
      owner: 'helm',
      status: release.info.status,
      version: String(release.version),
    };
    return {
      kind: 'Secret',
      apiVersion: 'v1',
      metadata: { name: secretName(release), labels },
      data: { release: encodeRelease(release) },
      type: 'helm.sh/release.v1',
    };
  }
}
