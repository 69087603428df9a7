/** The errors of system calls, with Linux's numbers and libc's messages. */

const errors: Readonly<Record<string, readonly [number, string]>> = {
  EPERM: [1, 'Operation not permitted'],
  ENOENT: [2, 'No such file or directory'],
  EIO: [5, 'Input/output error'],
  EACCES: [13, 'Permission denied'],
  EBUSY: [16, 'Device or resource busy'],
  EEXIST: [17, 'File exists'],
  ENOTDIR: [20, 'Not a directory'],
  EISDIR: [21, 'Is a directory'],
  ENOSPC: [28, 'No space left on device'],
  EROFS: [30, 'Read-only file system'],
  ENOTEMPTY: [39, 'Directory not empty'],
  ELOOP: [40, 'Too many levels of symbolic links'],
  EADDRINUSE: [98, 'Address already in use'],
  EADDRNOTAVAIL: [99, 'Cannot assign requested address'],
  ESTALE: [116, 'Stale file handle'],
};

/** Returns libc's message for an errno name, like strerror. */
export const errnoMessage = (code: string): string => errors[code]?.[1] ?? code;

/** Whether an error comes from the storage itself, not from a path or a permission. */
export const isStorageError = (code: string | undefined): code is string =>
  code === 'ENOSPC' || code === 'EIO' || code === 'ESTALE';

export const errnoNumber = (code: string): number => errors[code]?.[0] ?? 0;
