/** Learns which imported files a history reads. */
import { homeOf } from '../../host/files/home.ts';
import { currentProcess } from '../../host/processes/command-tracer.ts';
import type { ObservedWorld } from '../migration/replay-engine.ts';

/**
 * How a file was used, from the least to the most: `seen` by a program that needs only its name and
 * size, `copied` with whatever else is in its folder, or `read`.
 */
const uses = ['seen', 'copied', 'read'] as const;
export type FileUse = (typeof uses)[number];

const listingPrograms = /^(ls|du|df|find|stat|tree|rm)$/;
const copyingPrograms = /^(docker|podman|cp|scp|tar|git|e?grep)$/;

export class ImportReads {
  /** By the path in the home folder. */
  readonly uses = new Map<string, FileUse>();

  private isImporting = false;

  /**
   * Watches files from the moment at which they are written, because a command may start at the same time.
   * @param runImport advances the world to the time of their import.
   */
  watch(
    { definition, machines }: Pick<ObservedWorld, 'definition' | 'machines'>,
    files: readonly { readonly path: string }[],
    runImport: () => void,
  ): void {
    const laptop = definition.machines.find(({ role }) => role === 'workstation');
    const disk = machines.get(laptop?.name ?? '')?.files;
    const paths = new Map(files.map(({ path }) => [`${homeOf('workstation')}/${path}`, path]));
    const stop = disk?.watch((written) => {
      const path = paths.get(written);
      if (path !== undefined) disk.watchReads(written, () => this.add(path));
    });
    this.isImporting = true;
    runImport();
    this.isImporting = false;
    stop?.();
  }

  /** Whether the file's content was needed. */
  isUsed(path: string): boolean {
    return (this.uses.get(path) ?? 'seen') !== 'seen';
  }

  private add(path: string): void {
    const name = currentProcess()?.program.name ?? '';
    // An import reads the files that it replaces.
    if (this.isImporting && name === '') return;
    const use = listingPrograms.test(name)
      ? 'seen'
      : copyingPrograms.test(name)
        ? 'copied'
        : 'read';
    const before = this.uses.get(path);
    if (before === undefined || uses.indexOf(use) > uses.indexOf(before)) this.uses.set(path, use);
  }
}
