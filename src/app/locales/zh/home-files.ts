import {
  type ImportProblem,
  maxImportFiles,
  maxImportMegabytes,
  replacedFolder,
} from '../../../lib/file-import.ts';
import type { messages as english } from '../en/home-files.ts';

function describeProblem(problem: ImportProblem): string {
  switch (problem.type) {
    case 'empty':
      return '没有可复制的文件';
    case 'too-many':
      return `每次最多 ${maxImportFiles} 个文件`;
    case 'too-large':
      return `每次最多 ${maxImportMegabytes} MB`;
    case 'session-full':
      return '会话会变得太大，以后无法打开';
    case 'conflict':
      return `${problem.path} 不能既是文件又是文件夹`;
    case 'unsafe-path':
      return `路径 ${problem.path} 指向文件夹之外`;
    case 'unreadable':
      return `无法读取 ${problem.path}`;
    case 'damaged-zip':
      return `${problem.path} 已损坏，或者不是 zip 文件`;
    case 'encrypted-zip':
      return `${problem.path} 需要密码，请先解压，再添加文件夹`;
    case 'unsupported-zip':
      return `${problem.path} 使用了 ZIP64 或少见的压缩方法，请先解压，再添加文件夹`;
  }
}

export const messages: typeof english = {
  copied: (count, places) => `已把 ${count} 个文件复制到 ${places}。`,
  replaced: (count) => `替换了 ${count} 个文件，旧版本在 ~/${replacedFolder} 中。`,
  skipped: (names) => `未复制：${names}。`,
  windowsScripts: (names) =>
    `Linux 的 Shell 无法识别 CRLF 换行、BOM 或 UTF-16。请把这些脚本保存为不带 BOM、使用 LF 换行的 UTF-8：${names}。`,
  refused: (problem) => `没有复制任何文件：${describeProblem(problem)}。`,
};
