/** The module `fs`. Each operation is synchronous, and its other two forms deliver the result later. */
import { readline } from '../builtins/readline.ts';
import { abortError, type Callback, checkCallback, missingFunctions } from '../errors.ts';
import { completeLater } from '../globals/timers.ts';
import { contentOperations, descriptorOperations } from './contents.ts';
import { Dirent, entryOperations, Stats } from './entries.ts';
import { ReadStream, type StreamOptions, WriteStream } from './streams.ts';
import { exists } from './system-calls.ts';
import { unwatchFile, watchFile } from './watch-file.ts';

type Operation = (...args: never[]) => unknown;

const constants = { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4, COPYFILE_EXCL: 1 };
const { open, close, read, write, fstat, fsync, ftruncate } = descriptorOperations;
const pathOperations = {
  ...missingFunctions(
    'fs.',
    'chown cp fchmod fchown futimes glob lchown link lutimes opendir readv statfs utimes writev',
  ),
  ...entryOperations,
  ...contentOperations,
};
const operations = { ...pathOperations, ...descriptorOperations };

function perform(operation: Operation, args: unknown[], callback: Callback): void {
  try {
    const signal = (args.at(-1) as { signal?: AbortSignal } | undefined)?.signal;
    if (signal?.aborted) throw abortError(signal.reason);
    const result = operation(...(args as never[]));
    const results = operation === read || operation === write ? [result, args[1]] : [result];
    completeLater(() => (result === undefined ? callback(null) : callback(null, ...results)));
  } catch (error) {
    if (error instanceof TypeError) throw error;
    completeLater(() => callback(error));
  }
}

const withCallback =
  (operation: Operation) =>
  (...args: unknown[]): void => {
    if (operation === close && args.length === 1) close(args[0] as number);
    else perform(operation, args.slice(0, -1), checkCallback(args.at(-1), 'cb'));
  };

const withPromise =
  (operation: Operation) =>
  (...args: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) =>
      perform(operation, args, (error, result) => (error ? reject(error) : resolve(result))),
    );

const convertAll = (
  all: Record<string, Operation>,
  convert: (one: Operation) => unknown,
  suffix = '',
): object =>
  Object.fromEntries(Object.entries(all).map(([name, one]) => [name + suffix, convert(one)]));

const handleOperations = {
  readFile: contentOperations.readFile,
  writeFile: contentOperations.writeFile,
  appendFile: contentOperations.appendFile,
  stat: fstat,
  sync: fsync,
  datasync: fsync,
  truncate: ftruncate,
  read: (fd: number, buffer = Buffer.alloc(16_384), ...range: unknown[]) => ({
    bytesRead: read(fd, buffer, ...range),
    buffer,
  }),
  write: (fd: number, buffer: Buffer, ...range: unknown[]) => ({
    bytesWritten: write(fd, buffer, ...range),
    buffer,
  }),
};

function openHandle(path: unknown, flags?: string, mode?: number): object {
  const fd = open(path, flags, mode);
  return {
    fd,
    ...convertAll(handleOperations, (one) => withPromise(one).bind(undefined, fd)),
    // A stream may have closed it already.
    close: () => withPromise(close)(fd).catch(() => undefined),
    createReadStream: (options?: StreamOptions) => new ReadStream(path, { ...options, fd }),
    createWriteStream: (options?: StreamOptions) => new WriteStream(path, { ...options, fd }),
    readLines: () => readline.createInterface({ input: new ReadStream(path, { fd }) }),
  };
}

const missing = missingFunctions('fs.', 'watch openAsBlob');

export const fs = {
  ...missing,
  ...convertAll(operations, withCallback),
  ...convertAll(operations, (one) => one, 'Sync'),
  promises: {
    ...missing,
    ...convertAll({ ...pathOperations, open: openHandle }, withPromise),
    constants,
  },
  constants,
  Dirent,
  Stats,
  ReadStream,
  WriteStream,
  watchFile,
  unwatchFile,
  existsSync: exists,
  exists: (path: unknown, callback: Callback): void => completeLater(() => callback(exists(path))),
  createReadStream: (path: unknown, options?: StreamOptions): ReadStream =>
    new ReadStream(path, options),
  createWriteStream: (path: unknown, options?: StreamOptions): WriteStream =>
    new WriteStream(path, options),
};
