/** Pulls and pushes charts at `oci://` addresses. Follows helm/helm pkg/registry/client.go. */
import {
  listIn,
  objectIn,
  textIn,
  tryJson,
} from '../../../host/runtime/distribution/json-fields.ts';
import { blobDigestOf } from '../../../host/runtime/layer.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  chartArtifact,
  chartConfigType,
  chartLayerType,
} from '../../../lib/helm/chart-artifact.ts';
import { loadArchive } from '../chart/load.ts';
import { compareVersions, parseVersion } from '../../../lib/formats/semver.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import { versionFilter } from '../repo/index-file.ts';
import { noteBitnami, registriesNote } from '../repo/notes.ts';
import type { ChartArchive, DownloadFlags } from '../repo/repositories.ts';
import { RegistryClient } from './client.ts';

export const isOci = (address: string): boolean => address.startsWith('oci://');

/** A tag cannot have the `+` of a version. */
const tagOf = (version: string): string => version.replaceAll('+', '_');

/** One chart in a registry: `oci://HOST/PATH`, with an optional `:TAG` and `@DIGEST`. */
export class RegistryChart {
  private readonly helm: HelmContext;
  private readonly client: RegistryClient;
  /** The host and the path. */
  private readonly name: string;
  private readonly path: string;
  private readonly tag: string;
  private readonly digest: string;

  constructor(helm: HelmContext, address: string, flags: DownloadFlags) {
    const [, host, path = '', tag = '', digest = ''] =
      /^oci:\/\/([^/]+)\/([^:@]*)(?::([^@]*))?(?:@(.*))?$/.exec(address) ?? [];
    if (host === undefined)
      throw new HelmError('invalid reference: missing registry or repository');
    if (!path.split('/').every((part) => /^[a-z\d]([a-z\d._-]*[a-z\d])?$/.test(part)))
      throw new HelmError(`invalid reference: invalid repository "${path}"`);
    if (!/^[\w.+-]*$/.test(tag)) throw new HelmError(`invalid reference: invalid tag "${tag}"`);
    if (!/^(sha256:[\da-f]{64})?$/.test(digest))
      throw new HelmError(`invalid reference: invalid digest "${digest}"`);
    this.helm = helm;
    this.client = new RegistryClient(helm, host, flags);
    this.name = `${host}/${path}`;
    this.path = path;
    this.tag = tag;
    this.digest = digest;
  }

  /** Returns the newest version in a range, if there is one. An exact version is not looked up. */
  *findVersion(range: string): Coroutine<string | undefined> {
    if (parseVersion(range) !== undefined) return range;
    const versions = yield* this.versions();
    const isInRange = versionFilter(range || '*');
    return versions.find((version) => isInRange({ version }));
  }

  *pull(requested: string): Coroutine<ChartArchive> {
    const { helm, tag, digest } = this;
    if (requested !== '' && tag !== '' && requested !== tag)
      throw new HelmError(`chart reference and version mismatch: ${requested} is not ${tag}`);
    const range = requested || tag;
    if (digest !== '' && range !== '') yield* this.checkDigest(range);
    const version = digest || (yield* this.findVersion(range));
    if (version === undefined)
      throw new HelmError(
        `could not locate a version matching provided version string ${range}${yield* this.missingNote()}`,
      );
    const reference = `${this.name}${digest === '' ? ':' : '@'}${tagOf(version)}`;
    const failure = 'failed to perform "FetchReference" on source';
    const manifest = yield* prefixErrors(failure, this.manifest(version));
    if (manifest === undefined)
      throw new HelmError(`${failure}: ${reference}: not found${yield* this.missingNote()}`);
    const layer = listIn(objectIn(tryJson(manifest))['layers'])
      .map(objectIn)
      .find(({ mediaType }) => mediaType === chartLayerType);
    if (layer === undefined)
      throw new HelmError(`could not load config with mediatype ${chartConfigType}`);
    const { body } = yield* this.client.request(`${this.path}/blobs/${textIn(layer['digest'])}`);
    helm.warn(`Pulled: ${reference}\nDigest: ${blobDigestOf(manifest)}`);
    noteBitnami(helm, reference);
    return {
      name: `${this.path.split('/').at(-1)}${digest === '' ? '-' : '@'}${version.replace(':', '-')}.tgz`,
      data: body,
    };
  }

  /** Uploads an archive, with its chart's version as the tag. */
  *push(archive: string): Coroutine {
    const { client, path } = this;
    client.requireLocal('a push');
    const { metadata } = loadArchive(archive);
    const { manifest, blobs } = chartArtifact(metadata, archive);
    for (const [digest, body] of blobs) {
      const checking = client.request(`${path}/blobs/${digest}`, { method: 'HEAD' }, 404);
      if (
        (yield* prefixErrors('failed to perform "Exists" on destination', checking)).status === 200
      )
        continue;
      const { headers } = yield* client.request(`${path}/blobs/uploads/`, { method: 'POST' });
      const upload = (headers['Location'] ?? '').replace(/^.*?\/v2\//, '');
      yield* client.request(`${upload}?digest=${digest}`, { method: 'PUT', body });
    }
    const tag = tagOf(metadata.version);
    yield* client.request(`${path}/manifests/${tag}`, { method: 'PUT', body: manifest });
    this.helm.warn(`Pushed: ${this.name}:${tag}\nDigest: ${blobDigestOf(manifest)}`);
  }

  /** Returns the tags that are versions, the newest first. */
  private *versions(tolerated?: number): Coroutine<string[]> {
    const { body } = yield* this.client.request(`${this.path}/tags/list`, {}, tolerated);
    return listIn(objectIn(tryJson(body))['tags'])
      .flatMap((tag) => {
        const text = textIn(tag).replaceAll('_', '+');
        const version = parseVersion(text);
        return version === undefined ? [] : { text, version };
      })
      .sort((a, b) => compareVersions(b.version, a.version))
      .map(({ text }) => text);
  }

  private *manifest(version: string): Coroutine<string | undefined> {
    const { status, body } = yield* this.client.request(
      `${this.path}/manifests/${tagOf(version)}`,
      {},
      404,
    );
    return status === 404 ? undefined : body;
  }

  private *checkDigest(version: string): Coroutine {
    const manifest = yield* this.manifest(version);
    if (manifest !== undefined && blobDigestOf(manifest) !== this.digest)
      throw new HelmError(
        `chart reference digest mismatch: ${blobDigestOf(manifest)} is not ${this.digest}`,
      );
  }

  /** Returns a note for a version that the real registry may have. */
  *missingNote(): Coroutine<string> {
    if (this.client.isLocal) return '';
    const versions = yield* this.versions(404);
    return versions.length === 0
      ? registriesNote(this.path)
      : `\nkubarium: the simulated versions are ${versions.join(', ')}`;
  }
}
