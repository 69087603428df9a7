/** The registry's files. Upstream: registry/storage/paths.go of distribution. */
import { errnoMessage } from '../../host/files/errno.ts';
import { type Files, parentOf } from '../../host/files/files.ts';
import { blobDigestOf } from '../../host/runtime/layer.ts';

/** The disk refused a write. */
export class StorageError extends Error {}

/** The two lists of a repository. Each entry links to a blob, which repositories share. */
export type LinkKind = '_layers' | '_manifests/revisions';

export class RegistryStorage {
  private readonly files: Files;
  private readonly root: string;

  constructor(files: Files, root: string) {
    this.files = files;
    this.root = `${root}/docker/registry/v2`;
  }

  private write(path: string, text: string): void {
    const error = this.files.makeDirectory(parentOf(path)) ?? this.files.write(path, text);
    if (error !== undefined)
      throw new StorageError(`filesystem: open ${path}: ${errnoMessage(error).toLowerCase()}`);
  }

  private pathIn(name: string, rest: string): string {
    return `${this.root}/repositories/${name}/${rest}`;
  }

  private blobPath(digest: string): string {
    return `${this.root}/blobs/sha256/${digest.slice(7, 9)}/${digest.slice(7)}/data`;
  }

  private linkDirectory(name: string, kind: LinkKind, digest: string): string {
    return this.pathIn(name, `${kind}/${digest.replace(':', '/')}`);
  }

  /** Returns a blob, if the repository links to it. */
  read(name: string, kind: LinkKind, digest: string): string | undefined {
    const isLinked = this.files.read(`${this.linkDirectory(name, kind, digest)}/link`) === digest;
    return isLinked ? this.files.read(this.blobPath(digest)) : undefined;
  }

  /** Stores a blob in a repository, and returns its digest. */
  store(name: string, kind: LinkKind, text: string): string {
    const digest = blobDigestOf(text);
    this.write(this.blobPath(digest), text);
    this.write(`${this.linkDirectory(name, kind, digest)}/link`, digest);
    return digest;
  }

  /** Removes a repository's link to a blob, and the tags that point to it. The blob stays. */
  unlink(name: string, kind: LinkKind, digest: string): void {
    this.files.remove(this.linkDirectory(name, kind, digest));
    for (const tag of this.tagsOf(name) ?? [])
      if (this.resolveTag(name, tag) === digest) this.untag(name, tag);
  }

  tag(name: string, tag: string, digest: string): void {
    this.write(this.pathIn(name, `_manifests/tags/${tag}/current/link`), digest);
  }

  untag(name: string, tag: string): void {
    this.files.remove(this.pathIn(name, `_manifests/tags/${tag}`));
  }

  resolveTag(name: string, tag: string): string | undefined {
    return this.files.read(this.pathIn(name, `_manifests/tags/${tag}/current/link`));
  }

  /** Returns undefined if there is no such repository. */
  tagsOf(name: string): readonly string[] | undefined {
    return this.files.list(this.pathIn(name, '_manifests/tags'));
  }

  /** Returns the names of the repositories that start with `prefix`, which ends with a slash. */
  repositories(prefix = ''): readonly string[] {
    const directory = `${this.root}/repositories/${prefix}`;
    if (this.files.entry(directory)?.type !== 'directory') return [];
    return (this.files.list(directory) ?? []).flatMap((entry) => {
      if (entry === '_manifests') return prefix.slice(0, -1);
      return entry.startsWith('_') ? [] : this.repositories(`${prefix}${entry}/`);
    });
  }

  /** Returns what an upload has received so far, or undefined if there is no such upload. */
  readUpload(name: string, id: string): string | undefined {
    return this.files.read(this.pathIn(name, `_uploads/${id}/data`));
  }

  writeUpload(name: string, id: string, text: string): void {
    this.write(this.pathIn(name, `_uploads/${id}/data`), text);
  }

  removeUpload(name: string, id: string): void {
    this.files.remove(this.pathIn(name, `_uploads/${id}`));
  }
}
