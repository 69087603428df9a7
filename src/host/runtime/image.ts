import type { FileTable } from '../files/files.ts';
import type { Program, Signal } from '../processes/program.ts';
import type { BuiltImage } from './image-data.ts';

/** The CPU that an image's server needs. Times are in ms on one CPU. */
export interface CpuCosts {
  /** The work before its first instruction. A program may `compute` more, as for a new database. */
  readonly startMs: number;
  readonly idleMillis: number;
  /** The work for each message on a connection that it has accepted. */
  readonly requestMs: number;
}

/** The costs of a small server in Go or C. */
export const defaultCpuCosts: CpuCosts = { startMs: 20, idleMillis: 1, requestMs: 0.5 };

/** A container image: its configuration, files and programs. */
export interface Image {
  /** Normalised, without tag: `docker.io/library/nginx`. */
  readonly repository: string;
  readonly tag: string;
  /** The image's id: `sha256:` and 64 hexadecimal digits. */
  readonly digest: string;
  /** The digest of its manifest in a registry, if that differs from the id. */
  readonly manifestDigest?: string | undefined;
  /** The reference under which a renamed image was first known. */
  readonly origin?: string;
  /** The data of an image that a user built. */
  readonly built?: BuiltImage;
  /** The built-in image that `built.base` names. */
  readonly base?: Image | undefined;
  /** The size of the compressed layers, which a pull downloads and `Image size:` reports. */
  readonly sizeBytes: number;
  readonly layers: number;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly workingDir: string;
  /** The user to run as. Empty means root. */
  readonly user: string;
  readonly stopSignal: Signal;
  readonly ports: readonly number[];
  readonly files: FileTable;
  /** Symbolic links: path → target. */
  readonly links?: Readonly<Record<string, string>>;
  /** The files and directories that root does not own: path → uid. */
  readonly owners?: Readonly<Record<string, number>> | undefined;
  /** The entries whose group id differs from their owner's id: path → gid. */
  readonly groups?: Readonly<Record<string, number>> | undefined;
  /** Directories with a mode of their own: path → mode. */
  readonly modes?: Readonly<Record<string, number>> | undefined;
  /** The Dockerfile's `VOLUME` directories, which are writable even on a read-only root. */
  readonly volumes?: readonly string[] | undefined;
  /** Executables: absolute path → program. */
  readonly programs: Readonly<Record<string, Program>>;
  /** The time that the runtime takes to start it, beyond that of the smallest image, in ms. */
  readonly startMs: number;
  /** The least memory that its main program uses. */
  readonly memoryBytes: number;
  readonly cpu: CpuCosts;
  /** Whether a stand-in of its name replaces it. Set it on a new image, for which sessions may have one. */
  readonly yieldsToStandIn?: boolean | undefined;
  /** The tags of its repository that are known not to exist. */
  readonly missingTags?: readonly string[] | undefined;
  /** For a stand-in, the full name of the image that it replaces. */
  readonly standInFor?: string | undefined;
  /** Returns the image for a real tag of this repository that is not among the `listed` ones. */
  deriveTag?(tag: string, listed: readonly Image[]): Image | undefined;
  /** Returns the image under its real digest, which Kubarium cannot check, if manifests name it so or `isPinned`. */
  withDigest?(digest: string, isPinned?: boolean): Image | undefined;
}

/** The tag of an image that is known only by its digest. */
export const noTag = '<none>';

/** Returns the full reference, such as `docker.io/library/nginx:1.25`. */
export const referenceOf = (image: Image): string =>
  image.tag === noTag ? imageIdOf(image) : `${image.repository}:${image.tag}`;

/** Returns the `imageID`, such as `docker.io/library/nginx@sha256:…`. */
export const imageIdOf = (image: Image): string =>
  `${image.repository}@${image.manifestDigest ?? image.digest}`;

/** Returns the same image under another name. A stand-in that was built then stands for that name. */
export function renameImage(image: Image, repository: string, tag: string): Image {
  if (image.repository === repository && image.tag === tag) return image;
  const own = {
    repository: { value: repository },
    tag: { value: tag },
    digest: { value: image.digest },
    origin: { value: image.origin ?? referenceOf(image) },
    ...(image.built &&
      image.standInFor &&
      tag !== noTag && { standInFor: { value: `${repository}:${tag}` } }),
  };
  return Object.create(image, own) as Image;
}
