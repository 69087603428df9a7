/** The images that the world's registries serve. Errors have the wording of containerd 2.1. */
import type { Reachability } from '../machine.ts';
import { officialImages, publishers, registries } from './known-images.ts';
import { type Image, imageIdOf, referenceOf } from './image.ts';
import { type ImageReference, parseReference } from './reference.ts';
import { type RuntimeResult, failure, success } from './runtime-error.ts';

export class ImageRegistry {
  private readonly byReference = new Map<string, Image>();
  private readonly copies = new Map<string, Image>();
  private readonly repositories = new Set<string>();
  private readonly domains = new Set<string>();

  constructor(images: readonly Image[]) {
    for (const image of images) {
      this.byReference.set(referenceOf(image), image);
      this.repositories.add(image.repository);
      this.domains.add(image.repository.slice(0, image.repository.indexOf('/')));
    }
  }

  /** All images, each once, in the order given. */
  get images(): readonly Image[] {
    return [...this.byReference.values()];
  }

  /** Returns the images that machines with this role have from the start. */
  preloaded(role: string): readonly Image[] {
    return this.images.filter(({ preloadedOn }) => preloadedOn?.includes(role));
  }

  /** Returns a registry.k8s.io image under a mirror's name. Some mirrors flatten the path. */
  private mirrored({ repository, tag = 'latest' }: ImageReference): Image | undefined {
    if (!mirrors.test(repository)) return undefined;
    const path = repository.replace(mirrors, '');
    const [original] = [path, `${path}/${path}`].flatMap(
      (one) => this.byReference.get(`registry.k8s.io/${one}:${tag}`) ?? [],
    );
    if (original === undefined) return undefined;
    const own = { repository: { value: repository }, digest: { value: original.digest } };
    const copy = this.copies.get(`${repository}:${tag}`) ?? (Object.create(original, own) as Image);
    this.copies.set(referenceOf(copy), copy);
    return copy;
  }

  /** Returns the image that a pull of `name` would fetch, or the error. */
  resolve(name: string): RuntimeResult<Image> {
    const parsed = parseReference(name);
    if (typeof parsed === 'string') {
      return failure('Unknown', `failed to parse image reference "${name}": ${parsed}`);
    }
    const full = fullName(parsed);
    const image =
      parsed.digest === undefined
        ? (this.byReference.get(full) ?? this.mirrored(parsed))
        : this.images.find(
            (one) => one.repository === parsed.repository && imageIdOf(one) === full,
          );
    if (image !== undefined) return success(image);
    const prefix = resolvePrefix(full);
    if (mirrors.test(full))
      return failure('NotFound', `${prefix}${full}: not found (${mayExistNote})`);
    const isHere = this.repositories.has(parsed.repository);
    if (!isHere && isOnDockerHub(parsed)) {
      return failure('NotFound', `${prefix}${full}: ${notSimulatedNote}`);
    }
    if (!isHere && registries().has(parsed.domain)) {
      return failure('NotFound', `${prefix}${full}: not found (${mayExistNote})`);
    }
    if (!this.domains.has(parsed.domain)) {
      return failure(
        'Unknown',
        `${prefix}failed to do request: Head "${manifestUrl(parsed)}": ` +
          `dial tcp: lookup ${hostOf(parsed.domain)} on 127.0.0.53:53: no such host`,
      );
    }
    if (parsed.domain === 'docker.io' && !this.repositories.has(parsed.repository)) {
      return failure(
        'Unknown',
        `${prefix}pull access denied, repository does not exist or may require authorization: ` +
          'server message: insufficient_scope: authorization failed' +
          // All official images are known, but a user's own repository may really exist.
          (parsed.path.startsWith('library/') ? '' : ` (${mayExistNote})`),
      );
    }
    return failure('NotFound', `${prefix}${full}: not found`);
  }
}

const mirrors =
  /^(registry(\.cn-hangzhou)?\.aliyuncs\.com\/google_containers|k8s\.m\.daocloud\.io)\//;
const notSimulatedNote = 'it exists, but Kubarium does not have this image';
const mayExistNote = 'Kubarium does not have this image; it may exist all the same';

/** Whether Docker Hub is known to have the image. */
function isOnDockerHub({ domain, path }: ImageReference): boolean {
  const [publisher = '', name = ''] = path.split('/');
  if (domain !== 'docker.io') return false;
  return publisher === 'library' ? officialImages().has(name) : publishers().has(publisher);
}

const fullName = ({ repository, tag, digest }: ImageReference): string =>
  digest === undefined ? `${repository}:${tag ?? 'latest'}` : `${repository}@${digest}`;

const resolvePrefix = (full: string): string =>
  `failed to pull and unpack image "${full}": failed to resolve reference "${full}": `;

const hostOf = (domain: string): string =>
  domain === 'docker.io' ? 'registry-1.docker.io' : domain;

const manifestUrl = ({ domain, path, tag, digest }: ImageReference): string =>
  `https://${hostOf(domain)}/v2/${path}/manifests/${digest ?? tag ?? 'latest'}`;

/** Returns the host that a pull of this name connects to. */
export function registryOf(name: string): string {
  const parsed = parseReference(name);
  return typeof parsed === 'string' ? '' : hostOf(parsed.domain);
}

/** Returns the error for a pull on a machine that cannot reach the registry. */
export function unreachableRegistry(
  name: string,
  { ip, problem }: Reachability,
): RuntimeResult<never> {
  const parsed = parseReference(name);
  if (typeof parsed === 'string') {
    return failure('Unknown', `failed to parse image reference "${name}": ${parsed}`);
  }
  return failure(
    'Unknown',
    `${resolvePrefix(fullName(parsed))}failed to do request: Head "${manifestUrl(parsed)}": ` +
      (problem === undefined
        ? `dial tcp: lookup ${hostOf(parsed.domain)} on 127.0.0.53:53: server misbehaving`
        : `dial tcp ${ip}:443: ${problem === 'timeout' ? 'i/o timeout' : 'connect: connection refused'}`),
  );
}
