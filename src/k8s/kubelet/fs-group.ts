/** Gives a volume's files to a Pod's fsGroup. Upstream: pkg/volume/volume_linux.go. */
import type { Pod } from '../../api/types.gen.ts';
import type { Files } from '../../host/index.ts';

const directoryBits = 0o2770;

/** Applies the Pod's fsGroup, if it has one, by its `fsGroupChangePolicy`. A hostPath never gets this. */
export function applyFsGroup(files: Files, path: string, { spec }: Pod): void {
  const { fsGroup, fsGroupChangePolicy } = spec.securityContext ?? {};
  if (fsGroup === undefined) return;
  const top = files.stat(path);
  const isTopRight =
    top?.type === 'directory' &&
    top.group === fsGroup &&
    (top.mode & directoryBits) === directoryBits;
  if (fsGroupChangePolicy !== 'OnRootMismatch' || !isTopRight) giveToGroup(files, path, fsGroup);
}

function giveToGroup(files: Files, path: string, group: number): void {
  const entry = files.entry(path);
  if (entry === undefined || entry.type === 'link') return;
  const mode = entry.mode | (entry.type === 'directory' ? directoryBits : 0o660);
  files.setAttributes(path, { owner: entry.owner ?? 0, group, mode });
  for (const name of files.list(path) ?? []) giveToGroup(files, `${path}/${name}`, group);
}
