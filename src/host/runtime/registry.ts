/**
 * What the world's image registries serve: data. Errors are worded as containerd 2.1 words them.
 */
import type { Reachability } from '../machine.ts';
import { officialImages, publishers, registries } from './elsewhere-data.ts';
import { type Image, imageIdOf, referenceOf } from './image.ts';
import { type ImageReference, parseReference } from './reference.ts';
import { type Outcome, failure, success } from './runtime-error.ts';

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

  /** What machines of a role have before anything is pulled. */
  preloaded(role: string): readonly Image[] {
    return this.images.filter(({ preloadedOn }) => preloadedOn?.includes(role));
  }

  /** An image of registry.k8s.io under a mirror's name; some mirrors have no folders. */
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

  /** Finds what a pull of `name` would bring. */
  resolve(name: string): Outcome<Image> {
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
      return failure('NotFound', `${prefix}${full}: not found (${maybeElsewhere})`);
    const isHere = this.repositories.has(parsed.repository);
    if (!isHere && isElsewhere(parsed)) {
      return failure('NotFound', `${prefix}${full}: ${missingHere}`);
    }
    if (!isHere && registries().has(parsed.domain)) {
      return failure('NotFound', `${prefix}${full}: not found (${maybeElsewhere})`);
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
          // Official images are known by name; anybody's own may well be there.
          (parsed.path.startsWith('library/') ? '' : ` (${maybeElsewhere})`),
      );
    }
    return failure('NotFound', `${prefix}${full}: not found`);
  }
}

const mirrors =
  /^(registry(\.cn-hangzhou)?\.aliyuncs\.com\/google_containers|k8s\.m\.daocloud\.io)\//;
const missingHere = 'it exists, but Kubarium does not have this image';
const maybeElsewhere = 'Kubarium does not have this image; it may exist all the same';

/** Whether Docker Hub is known to have it. */
function isElsewhere({ domain, path }: ImageReference): boolean {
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

/** The server that a pull of this name calls. */
export function registryOf(name: string): string {
  const parsed = parseReference(name);
  return typeof parsed === 'string' ? '' : hostOf(parsed.domain);
}

/** What a pull comes to on a machine that no registry can be reached from. */
export function unreachableRegistry(name: string, { ip, problem }: Reachability): Outcome<never> {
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
