/**
 * Owners on the laptop, whose programs record none for the files that they create. Only containers
 * and `chown` do, and only such files are protected from the learner.
 *
 * Simplified (Other commands): On the laptop, files in the home directory and in /tmp belong to the
 * learner, even if `sudo` created them. Only `chown` and containers give them other owners.
 */
import { type FileEntry, type Files, normalizePath, parentOf } from './files.ts';
import { homeOf } from './home.ts';
import {
  executeBit,
  identityOf,
  isAllowed,
  readBit,
  rootIdentity,
  writeBit,
} from '../permissions/identity.ts';
import type { Process } from '../processes/process.ts';

const learner = identityOf('learner');

/** Whether a process runs on the laptop, and not in a container. */
export const isOnLaptop = ({
  machine,
  container,
}: Pick<Process, 'machine' | 'container'>): boolean =>
  machine.description.role === 'workstation' && container === undefined;

/** Returns an entry of the laptop with its owner. */
export function withLaptopOwner(path: string, entry: FileEntry): FileEntry {
  const isLearners = `${path}/`.startsWith(`${homeOf('workstation')}/`) || path.startsWith('/tmp/');
  const owned = { owner: learner.uid, group: learner.gid, ...entry };
  return isLearners ? owned : entry;
}

/** Returns the view for bind mounts. It shows every owner, and records root as one too. */
export function bindMountView(files: Files): Files {
  const entry = (path: string): FileEntry | undefined => {
    const found = files.entry(path);
    return found && withLaptopOwner(normalizePath(path), found);
  };
  return Object.assign(Object.create(files.as(rootIdentity)) as Files, {
    entry,
    checksPaths: true,
  });
}

/** Returns the view of the learner's shells, which checks the modes of other users' files. */
export function learnerView(files: Files): Files {
  const isForeign = (entry: FileEntry | undefined): entry is FileEntry =>
    entry !== undefined && entry.type !== 'link' && (entry.owner ?? learner.uid) !== learner.uid;
  const lacksBit = (entry: FileEntry | undefined, bit: number): boolean =>
    isForeign(entry) && !isAllowed(entry, learner, bit);
  const isRefused = (path: string, bit = readBit): boolean => {
    const at = normalizePath(path);
    return at !== '/' && (lacksBit(files.stat(at), bit) || isRefused(parentOf(at), executeBit));
  };
  const methods: Partial<Files> = {
    as(this: Files, user) {
      return files.as.call(user?.uid === 0 ? files : this, user);
    },
    isRefused,
    isUnreadable: (path) => isRefused(path),
    writeError: (entry) => (lacksBit(entry, writeBit) ? 'EACCES' : undefined),
    setAttributes: (path, to) =>
      isForeign(files.stat(path)) ? 'EPERM' : files.setAttributes(path, to),
  };
  return Object.assign(Object.create(files) as Files, methods);
}
