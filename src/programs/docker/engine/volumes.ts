/** An engine's volumes: directories on the machine's disk that outlive containers. */
import type { Files, Machine } from '../../../host/index.ts';
import { EngineError } from './errors.ts';
import { listTree, writeTree } from '../../../host/files/file-tree.ts';
import { newId, validName } from './ids.ts';
import { reportChange } from '../../../host/processes/command-tracer.ts';

export interface Volume {
  readonly name: string;
  /** The directory on the machine. */
  readonly path: string;
  readonly isAnonymous: boolean;
  readonly labels: Readonly<Record<string, string>>;
  readonly createdAt: number;
}

export class Volumes {
  readonly byName = new Map<string, Volume>();
  private readonly machine: Machine;
  private readonly directory: string;

  constructor(machine: Machine, dataRoot: string) {
    this.machine = machine;
    this.directory = `${dataRoot}/volumes`;
  }

  get(name: string): Volume {
    const found = this.byName.get(name);
    if (found !== undefined) return found;
    throw new EngineError(
      `get ${name}: no such volume`,
      `no volume with name "${name}" found: no such volume`,
    );
  }

  /** Returns the volume with a name, and creates it if needed. The empty name makes a new one. */
  ensure(wanted: string, labels: Volume['labels'] = {}): Volume {
    const known = this.byName.get(wanted);
    if (known !== undefined) return known;
    const isAnonymous = wanted === '';
    if (!isAnonymous && !validName.test(wanted)) {
      throw new EngineError(
        wanted.length === 1
          ? `create ${wanted}: volume name is too short, names should be at least two alphanumeric characters`
          : `create ${wanted}: "${wanted}" includes invalid characters for a local volume name, only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path`,
        'running volume create option: names must match [a-zA-Z0-9][a-zA-Z0-9_.-]*: invalid argument',
      );
    }
    const { site, files } = this.machine;
    const name = isAnonymous ? newId(site, 'volume') : wanted;
    const path = `${this.directory}/${name}/_data`;
    const volume = { name, path, isAnonymous, labels, createdAt: site.clock };
    files.makeDirectory(path);
    reportChange();
    this.byName.set(name, volume);
    return volume;
  }

  /** Copies an image's directory, with its owners and modes, into a volume that is empty. */
  populate({ path }: Volume, root: Files, target: string): void {
    const { files } = this.machine;
    if (files.list(path)?.length === 0 && root.stat(target)?.type === 'directory')
      writeTree(files, path, listTree(root, root.follow(target)), true);
  }

  /** Deletes a volume with its files. Returns their size. */
  remove({ name, path }: Volume): number {
    const { files } = this.machine;
    const bytes = files.writtenBytes(path);
    files.remove(`${this.directory}/${name}`);
    reportChange();
    this.byName.delete(name);
    return bytes;
  }
}
