import type { FileTable, Program, Signal } from '../host/index.ts';
import { type Image, parseReference } from '../host/runtime/index.ts';
import { type UserLand, userLandContents } from './user-lands.ts';

/** The programs that images share and that this folder does not make: the world hands them in. */
export interface ImagePrograms {
  /** The shell interpreter. */
  readonly sh: Program;
  /** Commands by name: cat, ls, sleep, wget, ps… */
  readonly commands: Readonly<Record<string, Program>>;
}

/** An image's configuration and behaviour: one literal per repository. */
export interface ImageDefinition extends TagDefinition {
  /** As people write it: `nginx`, `registry.k8s.io/pause`. */
  readonly repository: string;
  /** Tag → what differs from the rest of the literal. */
  readonly tags: Readonly<Record<string, TagDefinition>>;
}

/** Fields that may differ by tag. */
export interface TagDefinition {
  /** Compressed, as a pull downloads it. */
  readonly sizeBytes?: number;
  readonly layers?: number;
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly workingDir?: string;
  readonly user?: string;
  readonly stopSignal?: Signal;
  readonly ports?: readonly number[];
  readonly files?: FileTable;
  /** What is a link there: path → target. */
  readonly links?: Readonly<Record<string, string>>;
  /** Files and directories that are not root's: path → user. */
  readonly owners?: Readonly<Record<string, number>>;
  /** Executables that are this image's own: absolute path → program. */
  readonly programs?: Readonly<Record<string, Program>>;
  /** Which commands there are beside them. */
  readonly userLand?: UserLand;
  readonly startMs?: number;
  readonly memoryBytes?: number;
  readonly cpuMillis?: number;
  /** Roles of machines that have it from the start. */
  readonly preloadedOn?: readonly string[];
}

export const defineImage = (definition: ImageDefinition): ImageDefinition => definition;

const MB = 1_000_000;

/** All tags of a definition as a registry serves them. */
export function imagesOf(definition: ImageDefinition, shared: ImagePrograms): Image[] {
  const parsed = parseReference(definition.repository);
  if (typeof parsed === 'string') return [];
  return Object.entries(definition.tags).map(
    ([tag, own]) => new TaggedImage(parsed.repository, tag, [own, definition], shared),
  );
}

/** One of thousands: what is dear is made when somebody pulls it. */
class TaggedImage implements Image {
  readonly repository: string;
  readonly tag: string;
  /** What the tag says counts before what all tags have. */
  private readonly said: readonly [TagDefinition, TagDefinition];
  private readonly shared: ImagePrograms;
  private madeDigest: string | undefined;
  private madeFiles: FileTable | undefined;
  private madePrograms: Readonly<Record<string, Program>> | undefined;

  constructor(
    repository: string,
    tag: string,
    said: readonly [TagDefinition, TagDefinition],
    shared: ImagePrograms,
  ) {
    this.repository = repository;
    this.tag = tag;
    this.said = said;
    this.shared = shared;
  }

  private field<Name extends keyof TagDefinition>(name: Name): TagDefinition[Name] {
    const [own, common] = this.said;
    return own[name] ?? common[name];
  }

  get digest(): string {
    return (this.madeDigest ??= digestOf(`${this.repository}:${this.tag}`));
  }

  get files(): FileTable {
    return (this.madeFiles ??= sharedFiles(this.land.files, this.field('files')));
  }

  get links(): Readonly<Record<string, string>> {
    return { ...this.land.links, ...this.field('links') };
  }

  get owners(): Readonly<Record<string, number>> | undefined {
    return this.field('owners');
  }

  get programs(): Readonly<Record<string, Program>> {
    return (this.madePrograms ??= {
      ...programsOf(this.land.commands, this.shared),
      ...this.field('programs'),
    });
  }

  private get land() {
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

  get startMs(): number {
    return this.field('startMs') ?? 0;
  }

  get memoryBytes(): number {
    return this.field('memoryBytes') ?? 4 * MB;
  }

  get cpuMillis(): number {
    return this.field('cpuMillis') ?? 1;
  }

  get preloadedOn(): readonly string[] {
    return this.field('preloadedOn') ?? [];
  }
}

/** One table for all images that add nothing: what a container makes of it is kept with it. */
const sharedFiles = (land: FileTable, own: FileTable | undefined): FileTable =>
  own === undefined ? land : { ...land, ...own };

function programsOf(
  paths: Readonly<Record<string, string>>,
  { sh, commands }: ImagePrograms,
): Record<string, Program> {
  const programs: Record<string, Program> = {};
  for (const path in paths) {
    const name = paths[path] ?? '';
    const program = name === 'sh' ? sh : commands[name];
    if (program !== undefined) programs[path] = program;
  }
  return programs;
}

/** A digest that is the same in every world: FNV-1a, eight times over. */
function digestOf(name: string): string {
  let digest = 'sha256:';
  for (let round = 0; round < 8; round++) {
    let hash = 0x811c9dc5 ^ Math.imul(round, 0x9e3779b1);
    for (let i = 0; i < name.length; i++) {
      hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
    }
    hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
    digest += ((hash ^ (hash >>> 13)) >>> 0).toString(16).padStart(8, '0');
  }
  return digest;
}
