/**
 * The views of a machine's files for a process whose identity has `checks`. The strict view refuses
 * what Linux would refuse. The audited view allows everything, and reports what the strict one refuses.
 *
 * Simplified (Linux): `stat` and `test -e` find a file in a directory that the user may not enter.
 * `cp -r` and `tar` stop at the first file that they may not read.
 */
import { type FileError, type Files, normalizePath, parentOf } from './files.ts';
import { executeBit, type Identity, isAllowed, readBit } from '../permissions/identity.ts';
import { refuseFile } from '../permissions/file-refusals.ts';
import { privateDirectories } from '../permissions/strict-permissions.ts';

/** The parts of a process that its view uses. */
interface Viewer {
  readonly identity: Identity;
  readonly program: { readonly name: string };
  readonly args: readonly string[];
  readonly cwd: string;
  /** False while others use the view, such as Tab completion. */
  readonly isExecuting: boolean;
}

/** Returns the directories above a path, the nearest first, without the root directory. */
function ancestorsOf(path: string): string[] {
  const parent = parentOf(normalizePath(path));
  return parent === '/' ? [] : [parent, ...ancestorsOf(parent)];
}

function lacksBit(files: Files, user: Identity, path: string, bit: number): boolean {
  const entry = files.stat(path);
  // Only a directory has to be searchable, and a process may read its own entries in /proc.
  if (entry === undefined || (bit === executeBit && entry.type !== 'directory')) return false;
  return !path.startsWith('/proc/self/') && !isAllowed(entry, user, bit);
}

/** Whether the user may not enter one of the directories above a path. */
const isUnreachable = (files: Files, user: Identity, path: string): boolean =>
  ancestorsOf(path).some((at) => lacksBit(files, user, at, executeBit));

const isDenied = (files: Files, user: Identity, path: string, bit: number): boolean =>
  isUnreachable(files, user, path) ||
  isUnreachable(files, user, files.follow(path)) ||
  lacksBit(files, user, path, bit);

function ownerAt(files: Files, path: string): number | undefined {
  const entry = files.stat(path);
  return entry?.type === 'link' ? undefined : entry?.owner;
}

const override = (files: Files, methods: Partial<Files>): Files =>
  Object.assign(Object.create(files) as Files, methods, { as: files.as.bind(files) });

/** In a directory with this bit, such as /tmp, only an entry's owner may remove it. */
const stickyBit = 0o1000;

/** Returns the view of an ordinary user under strict permissions. */
export function strictFiles(all: Files, viewer: Viewer): Files {
  const { identity: user } = viewer;
  const files = all.as(user);
  const isRefused = (path: string, bit = readBit) => isDenied(all, user, path, bit);
  const pathError = (path: string): FileError | undefined =>
    isUnreachable(all, user, path) ? 'EACCES' : undefined;
  const removalError = (path: string): FileError | undefined => {
    const [parent = '/'] = ancestorsOf(path);
    const directory = all.stat(parent);
    const isProtected =
      directory?.type === 'directory' &&
      (directory.mode & stickyBit) !== 0 &&
      (all.entry(path)?.type ?? 'link') !== 'link' &&
      [path, parent].every((at) => ownerAt(all, at) !== user.uid);
    return pathError(path) ?? files.removalError(path) ?? (isProtected ? 'EPERM' : undefined);
  };
  const refuse = (access: 'read' | 'write', path: string): void => {
    const typed = viewer.args.find((word) => normalizePath(word, viewer.cwd) === path);
    if (viewer.isExecuting) refuseFile(viewer.program.name, access, typed ?? path);
  };
  return override(files, {
    isRefused,
    isUnreadable: (path) => isRefused(path),
    open(path) {
      if (!isRefused(path)) return files.stat(path);
      refuse('read', path);
      return undefined;
    },
    list: (path) => (isRefused(path) ? files.list(path) && [] : files.list(path)),
    mayWrite: (path) => pathError(path) === undefined && files.mayWrite(path),
    write(path, text, mode, appended) {
      const error = pathError(path) ?? files.write(path, text, mode, appended);
      // Devices such as /dev/stdout are no files here.
      if (error === 'EACCES' && !path.startsWith('/dev/')) refuse('write', path);
      return error;
    },
    append: (path, text) => pathError(path) ?? files.append(path, text),
    makeDirectory: (path) => pathError(path) ?? files.makeDirectory(path),
    removalError,
    remove: (path) => (all.entry(path) && removalError(path)) ?? files.remove(path),
    setAttributes(path, to) {
      const { owner = user.uid, group = user.gid } = to;
      const isGivenAway = owner !== user.uid || !user.groups.includes(group);
      return pathError(path) ?? (isGivenAway ? 'EPERM' : files.setAttributes(path, to));
    },
  });
}

const nobody: Identity = { uid: 65_534, gid: 65_534, groups: [] };
/** The places where root's files may be those that an ordinary user would own. */
const ownPlaces =
  /^\/(root|home|tmp|var\/tmp|dev|proc\/(self|\d+)|opt(?!\/(cni|containerd)(\/|$)))(\/|$)/;

const auditedViews = new WeakSet<Files>();

export const isAuditedView = (files: Files): boolean => auditedViews.has(files);

/** Returns root's view, which calls `report` once for each path for which an ordinary user needs sudo. */
export function auditedFiles(files: Files, viewer: Viewer, report: (path: string) => void): Files {
  const ordinary = files.as(nobody);
  const reported = new Set<string>();
  // Only a command such as `sudo chown $USER` records root as an owner.
  const isOwn = (path: string) =>
    ownPlaces.test(path) ||
    [path, ...ancestorsOf(path)].some((at) => ownerAt(files, at) === 0) ||
    ancestorsOf(path).some((at) => ordinary.mayWrite(at));
  const reportOnce = (path: string): void => {
    const at = normalizePath(path);
    if (!viewer.isExecuting || reported.has(at) || isOwn(at)) return;
    reported.add(at);
    report(at);
  };
  // For an ordinary user, kubeadm reads ~/.kube/config instead.
  const hasFallback = (path: string) =>
    viewer.program.name === 'kubeadm' && path.endsWith('/admin.conf');
  // Without strict permissions, these directories do not have their real modes.
  const isPrivate = (path: string) =>
    [path, ...ancestorsOf(path)].some((at) => privateDirectories.has(at));
  const auditRead = (path: string, bit = readBit): void => {
    const needsRoot = isPrivate(path) || isDenied(files, nobody, path, bit);
    if (needsRoot && !hasFallback(path)) reportOnce(files.follow(path));
  };
  const view = override(files, {
    isRefused(path, bit) {
      auditRead(path, bit);
      return false;
    },
    isUnreadable(path) {
      auditRead(path);
      return false;
    },
    open(path) {
      auditRead(path);
      return files.stat(path);
    },
    write(path, text, mode, appended) {
      if (!ordinary.mayWrite(path)) reportOnce(files.follow(path));
      return files.write(path, text, mode, appended);
    },
    makeDirectory(path) {
      if (!files.stat(path)) reportOnce(path);
      return files.makeDirectory(path);
    },
    link(path, target) {
      reportOnce(path);
      return files.link(path, target);
    },
    remove(path) {
      if (files.entry(path)) reportOnce(path);
      return files.remove(path);
    },
    setAttributes(path, to) {
      reportOnce(path);
      return files.setAttributes(path, to);
    },
  });
  auditedViews.add(view);
  return view;
}
