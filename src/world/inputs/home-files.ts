/** Writes and reads the files of a home folder as a whole. */
import type { Files } from '../../host/files/files.ts';
import { type HomeFile, replacedFolder } from '../../lib/file-import.ts';

/** Writes imported files. A file with other content is first copied to the folder `.replaced`. */
export function writeHomeFiles(files: Files, home: string, imported: readonly HomeFile[]): void {
  const write = (path: string, text: string, mode?: number): void => {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    if (!path.endsWith('/')) files.write(path, text, mode);
  };
  for (const { path, text, isExecutable } of imported) {
    const old = files.read(`${home}/${path}`);
    if (old !== undefined && old !== text) write(`${home}/${replacedFolder}/${path}`, old);
    write(`${home}/${path}`, text, isExecutable === true ? 0o755 : 0o644);
  }
}

/** Returns every file and empty folder. A link to a file counts as that file; other links are left out. */
export function readHomeFiles(files: Files, home: string, folder = ''): HomeFile[] {
  const names = files.list(`${home}/${folder}`) ?? [];
  if (names.length === 0 && folder !== '') return [{ path: folder, text: '' }];
  return names.flatMap((name) => {
    const path = folder + name;
    if (files.entry(`${home}/${path}`)?.type === 'directory')
      return readHomeFiles(files, home, `${path}/`);
    const entry = files.stat(`${home}/${path}`);
    if (entry?.type !== 'file') return [];
    return [
      {
        path,
        text: entry.text,
        ...((entry.mode & 0o100) !== 0 && { isExecutable: true as const }),
      },
    ];
  });
}
