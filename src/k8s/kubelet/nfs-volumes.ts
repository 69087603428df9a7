/** `nfs` volumes, which the kubelet mounts with the node's own `mount`. Upstream: pkg/volume/nfs. */
import type { NFSVolumeSource } from '../../api/types.gen.ts';
import type { Files, Machine, OutputSink, Process } from '../../host/index.ts';
import { nfsMountsOf, unmountNfsBelow } from '../../host/nfs/mount-table.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { MountError } from './claims.ts';
import { waitFor } from './task.ts';

export interface NfsVolume extends NFSVolumeSource {
  /** The name of the PersistentVolume, or of the Pod's own volume. */
  readonly name: string;
  readonly mountOptions?: readonly string[] | undefined;
}

const folderOf = (uid: string): string => `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~nfs`;

/** Mounts a volume for a Pod, unless it is mounted. Returns its files. Throws a MountError. */
export function* mountNfsVolume(
  machine: Machine,
  uid: string,
  volume: NfsVolume,
): Coroutine<Files> {
  const { name, server, path, readOnly, mountOptions = [] } = volume;
  const at = `${folderOf(uid)}/${name}`;
  const mounted = (): Files | undefined =>
    nfsMountsOf(machine).find((mount) => mount.at === at)?.session.replica;
  const known = mounted();
  if (known !== undefined) return known;
  machine.files.makeDirectory(at);
  const options = [...new Set([...mountOptions, ...(readOnly ? ['ro'] : [])])].toSorted().join(',');
  const args = ['-t', 'nfs', ...(options === '' ? [] : ['-o', options]), `${server}:${path}`, at];
  const { code, output } = yield* runMount(machine, args);
  const files = mounted();
  if (files !== undefined) return files;
  machine.files.remove(at);
  throw new MountError(
    `MountVolume.SetUp failed for volume "${name}" : mount failed: exit status ${code}\n` +
      `Mounting command: mount\nMounting arguments: ${args.join(' ')}\nOutput: ${output}`,
  );
}

function* runMount(
  machine: Machine,
  args: readonly string[],
): Coroutine<{ readonly code: number; readonly output: string }> {
  const program = machine.programs.get('mount');
  if (program === undefined) return { code: 127, output: '' };
  let output = '';
  const stdout: OutputSink = {
    write: (text) => Boolean((output += text)) || true,
    end: () => undefined,
  };
  const process = machine.spawn({ program, args: ['mount', ...args], stdout });
  try {
    const { exitCode = 0 } = yield* waitFor<Process>((done) => process.onExit(done));
    return { code: exitCode, output };
  } finally {
    // The Pod may be deleted while the command retries.
    process.kill('SIGKILL');
  }
}

export const unmountNfsVolumes = (machine: Machine, uid: string): void =>
  unmountNfsBelow(machine, folderOf(uid));
