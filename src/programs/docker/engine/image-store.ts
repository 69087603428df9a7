/** The images of one engine. No other engine sees them, and a kubelet does only in the world `desktop`. */
import { type Image, renameImage } from '../../../host/runtime/image.ts';
import { familiarName, fullNameOf, parseReference } from '../../../host/runtime/reference.ts';
import { EngineError, type Flavor } from './errors.ts';
import { beforeChange } from '../../../host/processes/command-tracer.ts';

/** An image with its names. One without a name is dangling. */
export interface StoredImage {
  /** `sha256:…`, the same as `image.digest`. */
  readonly id: string;
  readonly image: Image;
  /** Full references with a tag, such as `docker.io/library/nginx:latest`. */
  readonly names: Set<string>;
  /** Full references with the digest that a registry reported at a pull or a push. */
  readonly repoDigests: Set<string>;
}

/** Whether a name starts with a registry's host. */
export const hasRegistry = (name: string): boolean => /^([^/]*[.:][^/]*|localhost)\//.test(name);

export { familiarName };

export class EngineImageStore {
  /** The images by id, in the order in which they were added. */
  readonly byId = new Map<string, StoredImage>();
  /** Called when a full reference is given to an image, or removed. */
  onNameChanged: ((name: string, image: Image | undefined) => void) | undefined;
  private readonly flavor: Flavor;

  constructor(flavor: Flavor) {
    this.flavor = flavor;
  }

  snapshot(): string {
    return JSON.stringify(this.all.map(({ id, names }) => [id, [...names].sort()]));
  }

  get all(): readonly StoredImage[] {
    return [...this.byId.values()];
  }

  /**
   * Returns the full reference that `build -t` and `tag` give to a name: on docker.io for Docker,
   * on `localhost` for Podman. Throws if the name is invalid.
   */
  qualify(name: string): string {
    const isLocal = this.flavor === 'podman' && !hasRegistry(name);
    const parsed = parseReference(isLocal ? `localhost/${name}` : name);
    if (typeof parsed === 'string') throw new EngineError(parsed);
    return fullNameOf(parsed);
  }

  /** Returns a full reference as this engine shows it. */
  displayName(name: string): string {
    return this.flavor === 'docker' ? familiarName(name) : name;
  }

  /** Stores an image, and moves the given full references to it. */
  add(image: Image, names: readonly string[] = []): StoredImage {
    const id = image.digest;
    const stored = this.byId.get(id) ?? { id, image, names: new Set(), repoDigests: new Set() };
    beforeChange(this);
    this.byId.set(id, stored);
    for (const name of names) {
      this.dropName(name);
      (name.includes('@') ? stored.repoDigests : stored.names).add(name);
      this.onNameChanged?.(name, stored.image);
    }
    return stored;
  }

  /** Removes a full reference. The image stays. */
  untag(name: string): void {
    this.dropName(name);
    this.onNameChanged?.(name, undefined);
  }

  private dropName(name: string): void {
    beforeChange(this);
    for (const { names, repoDigests } of this.byId.values()) {
      names.delete(name);
      repoDigests.delete(name);
    }
  }

  remove({ id, names, repoDigests }: StoredImage): void {
    beforeChange(this);
    this.byId.delete(id);
    for (const name of [...names, ...repoDigests]) this.onNameChanged?.(name, undefined);
  }

  /** Returns the stored full reference that a typed name stands for. Ids have none. */
  resolveName(name: string): string | undefined {
    const known = this.all.flatMap(({ names, repoDigests }) => [...names, ...repoDigests]);
    const isShort = this.flavor === 'podman' && !hasRegistry(name);
    const candidates = (isShort ? [`localhost/${name}`, name] : [name])
      .map(parseReference)
      .flatMap((parsed) => (typeof parsed === 'string' ? [] : fullNameOf(parsed)));
    const exact = candidates.find((candidate) => known.includes(candidate));
    if (exact !== undefined || !isShort) return exact;
    // Podman also matches a short name against the end of a name on any registry.
    const ending = candidates[0]?.slice('localhost'.length);
    return ending === undefined ? undefined : known.find((one) => one.endsWith(ending));
  }

  /** Looks up an image by a name as users type it, or by the start of its id. */
  find(name: string): StoredImage | undefined {
    const full = this.resolveName(name);
    if (full !== undefined)
      return this.all.find(({ names, repoDigests }) => names.has(full) || repoDigests.has(full));
    const digits = name.replace(/^sha256:/, '');
    if (!/^[0-9a-f]+$/.test(digits)) return undefined;
    const found = this.all.filter(({ id }) => id.startsWith(`sha256:${digits}`));
    return found.length === 1 ? found[0] : undefined;
  }

  /** Like `find`, but throws if there is no such image. */
  get(name: string): StoredImage {
    const found = this.find(name);
    if (found !== undefined) return found;
    const parsed = parseReference(name);
    if (typeof parsed === 'string') throw new EngineError(parsed);
    throw new EngineError(
      `No such image: ${familiarName(fullNameOf(parsed))}`,
      `${name}: image not known`,
    );
  }

  /** Returns an image with the repository and the tag of the name by which it was found. */
  named(name: string): Image | undefined {
    const image = this.find(name)?.image;
    const parsed = parseReference(this.resolveName(name) ?? '');
    if (image === undefined || typeof parsed === 'string') return image;
    return renameImage(image, parsed.repository, parsed.tag ?? image.tag);
  }
}
