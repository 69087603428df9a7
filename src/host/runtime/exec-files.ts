/** Tracks the files that change in containers while a user's `exec` runs. Nothing is hashed. */
import { digestOf } from '../../lib/output-digest.ts';
import { readAhead } from '../files/file-reads.ts';
import type { Files } from '../files/files.ts';

/** A file's workload and path, as in `deployment/web:/data/note`, and the digest of its text. */
export type FileDigest = readonly [name: string, digest: string];

interface ExecTarget {
  readonly id: string;
  readonly workloadName: string;
  readonly state: string;
  readonly files: Files;
  readonly config: { readonly mounts: readonly { readonly files: Files }[] };
}

interface WrittenFile {
  readonly name: string;
  readonly container: ExecTarget;
  /** The file system that holds it, and its path there. */
  readonly tree: Files;
  readonly path: string;
}

const maxFiles = 500;
/** Matches logs, caches and the files of package managers, whose contents vary. */
const systemPath =
  /^\/(?:proc|sys|dev|run|bin|sbin|lib|usr\/(?:s?bin|lib)|var\/(?:run|cache|lib\/(?:apt|dpkg|rpm)))\/|\/(?:logs?|\.cache|\.npm|\.kube|node_modules)\/|(?:[._]log|\.pid)$/;

export class ExecFiles {
  private readonly written = new Map<string, WrittenFile>();

  /** Also notes a server's writes meanwhile, since a database's client changes its data that way. */
  follow(container: ExecTarget, process: { onExit(listener: () => void): unknown }): void {
    const stop = container.files.watchWithMounts((seenAs, tree, path) => {
      if (this.written.size >= maxFiles || systemPath.test(seenAs)) return;
      const name = `${container.workloadName}:${seenAs}`;
      this.written.set(`${container.id}${seenAs}`, { name, container, tree, path });
    });
    process.onExit(stop);
  }

  /** Returns the files that still exist. Only those in a volume outlast their container. */
  list(): FileDigest[] {
    return [...this.written.values()].flatMap(({ name, container, tree, path }): FileDigest[] => {
      const isInVolume = container.config.mounts.some(({ files }) => files === tree);
      const entry = container.state === 'running' || isInVolume ? tree.entry(path) : undefined;
      if (entry?.type !== 'file' || 'isGenerated' in entry) return [];
      return [[name, digestOf(readAhead(() => entry.text).value)]];
    });
  }
}
