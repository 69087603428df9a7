import { isObject } from './json.ts';

/** How an entry differs from a regular file with the usual mode and no owner of its own. */
export interface FileAttributes {
  readonly type?: 'directory' | 'link';
  readonly mode?: number;
  readonly owner?: number;
  readonly group?: number;
}

export const areFileAttributes = (value: unknown): value is FileAttributes =>
  isObject(value) &&
  [undefined, 'directory', 'link'].some((type) => type === value['type']) &&
  ['mode', 'owner', 'group'].every((key) => !(key in value) || Number.isInteger(value[key]));
