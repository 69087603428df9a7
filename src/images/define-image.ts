import type { FileTable, Program, Signal } from '../host/index.ts';
import { type Image, parseReference } from '../host/runtime/index.ts';
import { fnv1a, fnvOffsetBasis } from '../kernel/fnv.ts';
import { type UserLand, userLandContents } from './user-lands.ts';
import { bundledPrograms } from './bundled-programs.ts';
import { parseSystemSuffix } from './system-suffix.ts';
import { localZonePath, zoneFiles } from '../host/processes/local-time.ts';
import { packageSourcesOf } from './package-sources.ts';
import { type CpuCosts, defaultCpuCosts } from '../host/runtime/image.ts';

/** The programs that all images share. The caller provides them; they are defined elsewhere. */
export interface ImagePrograms {
  /** The shell interpreter. */
  readonly sh: Program;
  /** Commands by name: cat, ls, sleep, wget, ps… */
  readonly commands: Readonly<Record<string, Program>>;
}

/** An image's configuration and behaviour: one literal per repository. */
export interface ImageDefinition extends TagDefinition {
  /** The short name, such as `nginx` or `registry.k8s.io/pause`. */
  readonly repository: string;
  /** The tags, each with the fields that it overrides. */
  readonly tags: Readonly<Record<string, TagDefinition>>;
  /** The tags that were published or moved after those of `tags`. See `imagesByRelease`. */
  readonly laterTags?: () => Readonly<Record<string, TagDefinition>>;
  /** Defines a tag on demand, where the real ones are too many to list. */
  readonly unlistedTag?: (tag: string) => TagDefinition | undefined;
  /** The tags that are known not to exist, where a course uses one on purpose. */
  readonly missingTags?: readonly string[];
  /** Defines an add-on's tag of `addonReleases`, if that differs from the listed ones. */
  readonly otherRelease?: (tag: string) => TagDefinition;
  /** Whether its project's manifests add the real digest to each tag. Any digest then fits a tag. */
  readonly isPinnedUpstream?: boolean;
}

/** Fields that may differ by tag. */
export interface TagDefinition {
  /** Compressed, as a pull downloads it. */
  readonly sizeBytes?: number;
  readonly layers?: number;
  /** The real digest, for an image that guides name by it. The default is made from the name. */
  readonly digest?: string;
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly workingDir?: string;
  readonly user?: string;
  readonly stopSignal?: Signal;
  readonly ports?: readonly number[];
  readonly files?: FileTable;
  /** Symbolic links: path → target. */
  readonly links?: Readonly<Record<string, string>>;
  /** The files and directories that root does not own: path → user ID. */
  readonly owners?: Readonly<Record<string, number>>;
  /** Directories with a mode of their own: path → mode. */
  readonly modes?: Readonly<Record<string, number>>;
  /** The Dockerfile's `VOLUME` directories. */
  readonly volumes?: readonly string[];
  /** Executables that are this image's own: absolute path → program. */
  readonly programs?: Readonly<Record<string, Program>>;
  /** The base set of commands, besides `programs`. */
  readonly userLand?: UserLand;
  /** The files that name the distribution's release, if it is not the userland's. */
  readonly osRelease?: FileTable;
  /** The release of the userland's kubectl. The default is the world's. */
  readonly kubectlRelease?: string;
  /** Whether a stand-in of its name replaces it. Set it on a new image, for which sessions may have one. */
  readonly yieldsToStandIn?: boolean;
  readonly startMs?: number;
  readonly memoryBytes?: number;
  /** The costs that differ from `defaultCpuCosts`. See `cpuCosts`. */
  readonly cpu?: Partial<CpuCosts>;
}

export const defineImage = (definition: ImageDefinition): ImageDefinition => definition;

const MB = 1_000_000;

/** Returns the images of a definition's `tags`. */
export function imagesOf(definition: ImageDefinition, shared: ImagePrograms): Image[] {
  const parsed = parseReference(definition.repository);
  if (typeof parsed === 'string') return [];
  return Object.keys(definition.tags).map(
    (tag) => new TaggedImage(parsed.repository, tag, definition, shared),
  );
}

/** One tag of an image. There are thousands, so expensive fields are computed lazily. */
class TaggedImage implements Image {
  readonly repository: string;
  readonly tag: string;
  private readonly common: ImageDefinition;
  private cachedOwn: TagDefinition | undefined;
  private readonly shared: ImagePrograms;
  private cachedCpu: CpuCosts | undefined;
  private cachedDigest: string | undefined;
  private cachedFiles: FileTable | undefined;
  private cachedPrograms: Readonly<Record<string, Program>> | undefined;

  constructor(repository: string, tag: string, common: ImageDefinition, shared: ImagePrograms) {
    this.repository = repository;
    this.tag = tag;
    this.common = common;
    this.shared = shared;
  }

  /** The tag's definition, which takes precedence over the repository's. */
  private get own(): TagDefinition {
    return (this.cachedOwn ??= this.common.tags[this.tag] ?? {});
  }

  private withTag(tag: string, own: TagDefinition): Image {
    return new TaggedImage(
      this.repository,
      tag,
      { ...this.common, tags: { [tag]: own } },
      this.shared,
    );
  }

  deriveTag(tag: string, listed: readonly Image[]): Image | undefined {
    const { plainTag, ...system } = parseSystemSuffix(this.repository, tag);
    const plain = listed.find((image) => image.tag === plainTag);
    const own = plain instanceof TaggedImage ? plain.own : this.common.unlistedTag?.(plainTag);
    return own && this.withTag(tag, { ...own, ...system });
  }

  private field<Name extends keyof TagDefinition>(name: Name): TagDefinition[Name] {
    return this.own[name] ?? this.common[name];
  }

  withDigest(digest: string, isPinned = false): Image | undefined {
    return isPinned || this.common.isPinnedUpstream
      ? this.withTag(this.tag, { ...this.own, digest })
      : undefined;
  }

  get digest(): string {
    return (this.cachedDigest ??= this.own.digest ?? digestOf(`${this.repository}:${this.tag}`));
  }

  get files(): FileTable {
    if (this.cachedFiles !== undefined) return this.cachedFiles;
    const files = sharedFiles(this.baseFiles, this.field('files'));
    const sources = packageSourcesOf(files['/etc/os-release']);
    return (this.cachedFiles = sharedFiles(
      files,
      this.hasTzdata ? { ...sources, ...zoneFiles } : sources,
    ));
  }

  /** Whether the real image has the time zones. Those of Ubuntu and Alpine do not. */
  private get hasTzdata(): boolean {
    return (
      localZonePath in this.links ||
      /\/(nginx(-unprivileged)?|postgres|python|rabbitmq|redis)$/.test(this.repository)
    );
  }

  get links(): Readonly<Record<string, string>> {
    return { ...this.userLand.links, ...this.field('links') };
  }

  get owners(): Readonly<Record<string, number>> | undefined {
    return this.field('owners');
  }

  get modes(): Readonly<Record<string, number>> | undefined {
    return this.field('modes');
  }

  get volumes(): readonly string[] | undefined {
    return this.field('volumes');
  }

  get programs(): Readonly<Record<string, Program>> {
    return (this.cachedPrograms ??= {
      ...programsOf(this.userLand.commands, this.shared, this.field('kubectlRelease')),
      ...this.field('programs'),
    });
  }

  private get baseFiles(): FileTable {
    const { repository, tag, userLand } = this;
    const bundled = repository.startsWith('docker.io/')
      ? bundledPrograms(repository, tag)
      : undefined;
    return sharedFiles(sharedFiles(userLand.files, this.field('osRelease')), bundled);
  }

  private get userLand() {
    return userLandContents(this.field('userLand') ?? 'none');
  }

  get sizeBytes(): number {
    return this.field('sizeBytes') ?? 10 * MB;
  }

  get layers(): number {
    return this.field('layers') ?? 1;
  }

  get entrypoint(): readonly string[] {
    return this.field('entrypoint') ?? [];
  }

  get command(): readonly string[] {
    return this.field('command') ?? [];
  }

  get env(): Readonly<Record<string, string>> {
    return this.field('env') ?? {};
  }

  get workingDir(): string {
    return this.field('workingDir') ?? '/';
  }

  get user(): string {
    return this.field('user') ?? '';
  }

  get stopSignal(): Signal {
    return this.field('stopSignal') ?? 'SIGTERM';
  }

  get ports(): readonly number[] {
    return this.field('ports') ?? [];
  }

  get missingTags(): readonly string[] | undefined {
    return this.common.missingTags;
  }

  get yieldsToStandIn(): boolean | undefined {
    // A registry reads this field of every image, which must not build the described tags.
    return this.common.yieldsToStandIn ?? this.own.yieldsToStandIn;
  }

  get startMs(): number {
    return this.field('startMs') ?? 0;
  }

  get memoryBytes(): number {
    return this.field('memoryBytes') ?? 4 * MB;
  }

  get cpu(): CpuCosts {
    return (this.cachedCpu ??= { ...defaultCpuCosts, ...this.field('cpu') });
  }
}

/** Images that add no files share one table, and so share the data that is cached for it. */
const sharedFiles = (land: FileTable, own: FileTable | undefined): FileTable =>
  own === undefined ? land : { ...land, ...own };

function programsOf(
  paths: Readonly<Record<string, string>>,
  { sh, commands }: ImagePrograms,
  release: string | undefined,
): Record<string, Program> {
  const programs: Record<string, Program> = {};
  for (const path in paths) {
    const name = paths[path] ?? '';
    const program = name === 'sh' ? sh : commands[name];
    if (program === undefined) continue;
    programs[path] = name === 'kubectl' && release ? { ...program, release } : program;
  }
  return programs;
}

/** A digest that is the same in every world: FNV-1a, eight times over. */
export function digestOf(name: string): string {
  let digest = 'sha256:';
  for (let round = 0; round < 8; round++) {
    let hash = fnv1a(name, fnvOffsetBasis ^ Math.imul(round, 0x9e3779b1));
    hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
    digest += ((hash ^ (hash >>> 13)) >>> 0).toString(16).padStart(8, '0');
  }
  return digest;
}
