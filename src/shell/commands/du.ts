/** `du` (coreutils 9.1). */
import { workCosts } from '../../host/cpu/work-budget.ts';
import { type Files, normalizePath } from '../../host/index.ts';
import { fileSize } from '../../host/files/large-files.ts';
import { command, failWith } from '../command.ts';
import { patternToRegExp } from '../expansion/pattern.ts';
import { baseName, isWalkRefused } from './file-helpers.ts';
import { errnoMessage } from '../streams/streams.ts';
import { isGnu } from './gnu.ts';
import { humanSizeGnu, humanSizeBusybox } from './human-size.ts';
import { pathInProc } from '../../host/files/machine-files.ts';

/** Returns the disk usage of a path in KiB, counting each file and directory in 4 KiB blocks. */
function diskUsageKiB(files: Files, path: string): number {
  const entry = files.entry(path);
  if (entry === undefined) return 0;
  if (entry.type === 'file') return Math.ceil(fileSize(entry.text, false) / 4096) * 4;
  if (entry.type === 'link') return 0;
  let sum = 4;
  for (const name of files.list(path) ?? []) sum += diskUsageKiB(files, normalizePath(name, path));
  return sum;
}

export const du = command(
  'du',
  {
    simulated: `a,all apparent-size b,bytes c,total d,max-depth= exclude= h,human-readable m s,summarize
    x,one-file-system`,
    noEffect: 'k P,no-dereference',
    noted: 'L,dereference',
    counts: 'd',
  },
  function* (process, { operands, has, value, values }) {
    const { files } = process;
    const excluded = values('exclude').map((pattern) => patternToRegExp(pattern));
    const maxDepth = has('s') ? 0 : Number(value('d') ?? Infinity);
    const short = isGnu(process) ? humanSizeGnu : humanSizeBusybox;
    const shown = (kibibytes: number) =>
      has('h')
        ? short(kibibytes)
        : String(has('b') ? kibibytes * 1024 : Math.ceil(kibibytes / (has('m') ? 1024 : 1)));
    const sizeOf = (at: string) =>
      has('b') || has('apparent-size')
        ? fileSize(files.read(at) ?? '') / 1024
        : diskUsageKiB(files, at);
    let status = 0;
    const visit = (path: string, depth: number): number => {
      const at = normalizePath(path, process.cwd);
      if (depth > 0 && (pathInProc(at) !== undefined || (has('x') && files.isMountPoint(at))))
        return 0;
      if (excluded.some((one) => one.test(path) || one.test(baseName(path)))) return 0;
      const isFolder = files.entry(at)?.type === 'directory';
      let sum = isFolder ? 4 : sizeOf(at);
      if (isFolder && isWalkRefused(process, at, depth))
        status = failWith(process, `cannot read directory '${path}': ${errnoMessage('EACCES')}`);
      const names = isFolder ? (files.list(at) ?? []) : [];
      process.charge(names.length * workCosts.file);
      for (const name of names)
        sum += visit(path === '/' ? `/${name}` : `${path}/${name}`, depth + 1);
      if (depth <= maxDepth && (isFolder || has('a') || depth === 0))
        process.print(`${shown(sum)}\t${path}\n`);
      return sum;
    };
    let total = 0;
    for (const path of operands.length === 0 ? ['.'] : operands) {
      if (files.stat(normalizePath(path, process.cwd)) !== undefined) total += visit(path, 0);
      else status = failWith(process, `cannot access '${path}': ${errnoMessage('ENOENT')}`);
    }
    if (has('c')) process.print(`${shown(total)}\ttotal\n`);
    return status;
  },
);
