/** Translates paths across a mount point. */
import { normalizePath } from './file-paths.ts';

export interface MountPoint {
  readonly at: string;
  /** The mount point with a trailing slash: the prefix of all paths below it. */
  readonly below: string;
  /** The mounted path in the other tree. */
  readonly from: string;
  /** The latest argument and result of `inside`. A server reads the same file again and again. */
  lastPath: string;
  lastInside: string;
}

/** Returns the path in the mounted tree for a path at or below the mount point. */
export function inside(mount: MountPoint, path: string): string {
  if (path !== mount.lastPath) {
    mount.lastPath = path;
    mount.lastInside = normalizePath(`${mount.from}/${path.slice(mount.at.length)}`);
  }
  return mount.lastInside;
}
