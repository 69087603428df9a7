import {
  type Amount,
  formatSize,
  type ImportProblem,
  type LeftOutKind,
  maxImportFiles,
  maxImportMegabytes,
  maxListedEntries,
  maxPathDepth,
  maxPathLength,
  maxZipGigabytes,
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
    case 'too-many-entries':
      return `文件和文件夹超过 ${maxListedEntries} 个，请只添加需要的文件夹`;
    case 'large-zip':
      return `${problem.path} 超过 ${maxZipGigabytes} GB，或文件列表太长，请先解压，再添加需要的文件夹`;
    case 'long-path':
      return `路径 ${problem.path} 超过 ${maxPathDepth} 层或 ${maxPathLength} 个字符`;
    case 'no-chapter':
      return `没有 ${problem.path} 这个文件夹`;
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

const leftOutNames: Readonly<Record<LeftOutKind, string>> = {
  media: '图片、视频和字体',
  documents: '文档',
  binaries: '压缩包和已编译的程序',
  generated: '第三方库和生成的文件',
  large: '大文件',
  linked: '符号链接的副本',
  chapters: '其他章节',
};

const describeAmount = ({ count, bytes }: Amount): string =>
  `${count} 个文件，${formatSize(bytes)}`;

export const messages: typeof english = {
  reading: '正在读取文件……',
  copied: (count, places) => `已把 ${count} 个文件复制到 ${places}。`,
  replaced: (count) => `替换了 ${count} 个文件，旧版本在 ~/${replacedFolder} 中。`,
  skipped: (parts) => `未复制：${parts.join('；')}。`,
  leftOut: ({ kind, largest, ...amount }) =>
    `${kind === 'large' ? `${largest} 等` : ''}${leftOutNames[kind]}（${describeAmount(amount)}）`,
  skippedLinks: (count) => `${count} 个无法解析的符号链接`,
  windowsScripts: (names) =>
    `Linux 的 Shell 无法识别 CRLF 换行、BOM 或 UTF-16。请把这些脚本保存为不带 BOM、使用 LF 换行的 UTF-8：${names}。`,
  refused: (problem) => `没有复制任何文件：${describeProblem(problem)}。`,
  addChapters: '章节……',
  chooseChapters: '选择章节',
  aboutChapters: `每次最多复制 ${maxImportFiles} 个文件、${maxImportMegabytes} MB。下列大小只计入清单、Chart、脚本和源代码；空间足够时也会复制其他文件。以后需要别的章节，再次添加同一个文件夹或 zip 即可。`,
  filter: '按名称筛选',
  noMatch: '没有匹配的文件夹。',
  moreChapters: (count) => `还有 ${count} 个，请通过筛选查找。`,
  looseFiles: (folder) => `${folder ? `${folder} ` : '顶层文件夹'}中的文件（不含子文件夹）`,
  amount: describeAmount,
  chosen: (amount) => `已选：${describeAmount(amount)}`,
  overLimit: '（超出上限）',
  copy: '复制',
};
