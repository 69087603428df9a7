/** The check that a command makes before it reads from a tree that may be remote. */
import type { Coroutine } from '../../kernel/index.ts';
import type { FileError } from '../files/files.ts';
import { isAllowed, readBit } from '../permissions/identity.ts';
import type { Process } from '../processes/process.ts';
import { take } from '../processes/program.ts';
import { Replica } from './replica.ts';

/** Waits until the replica that has a path is current. Returns the error if it refuses to be read. */
export function* remoteReadError(
  { files, identity }: Process,
  at: string,
): Coroutine<FileError | undefined> {
  const { files: replica, path } = files.locate(at);
  if (!(replica instanceof Replica)) return undefined;
  const answered = replica.revalidate?.();
  if (answered !== undefined) yield* take(answered);
  const [entry, user] = [replica.stat(path), replica.mapUser?.(identity)];
  return (
    replica.failure ?? (entry && user && !isAllowed(entry, user, readBit) ? 'EACCES' : undefined)
  );
}
