/** `lesson freeze`: records the goals that are new since the last frozen release. */
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { freezeEntry } from '../../../lesson/frozen/freeze-entry.ts';
import {
  checksumOf,
  formatIndex,
  frozenFolder,
  frozenPath,
  indexFile,
  type IndexLine,
} from '../../../lesson/frozen/frozen-index.ts';
import { Problems } from '../../../lesson/read/problems.ts';
import { UsageError } from '../../command.ts';
import { describeSystemError } from '../../files.ts';
import { LessonFolder } from '../folder.ts';
import { practiceIn } from '../practice.ts';

export function freezeRelease(root: string, release: string): number {
  if (!/^[a-z\d]([\w.+-]{0,62}[a-z\d])?$/i.test(release) || /^index\.txt/i.test(release))
    throw new UsageError(
      'name the release with letters, digits, dots and hyphens: kubarium lesson freeze 2027-spring',
    );
  const folder = new LessonFolder(root);
  if (folder.entries.some(({ file }) => folder.nameOf(file).startsWith(`${frozenFolder}/`)))
    throw new UsageError(
      `${join(root, frozenFolder)} is needed for frozen goals, but has lessons: rename it`,
      1,
    );
  const entries = [
    ...(['lessons', 'challenges'] as const).flatMap((kind) =>
      folder.ids(kind).map((id) => `${kind}/${id}`),
    ),
    ...practiceIn(root).filter((entry) => !entry.startsWith('exams/')),
  ];
  if (entries.length === 0) throw new UsageError(`${root} has no lessons`, 1);

  const problems = new Problems();
  const index = folder.frozen.ownIndex(problems);
  for (const problem of [...folder.duplicates(), ...folder.frozen.unlisted()])
    problems.add(problem, problem.cause);
  const files = entries.flatMap((entry) => {
    const text = folder.frozen.isInherited(entry)
      ? undefined
      : freezeEntry(folder.read, entry, problems);
    return text === undefined ? [] : [{ release, entry, text, checksum: checksumOf(text) }];
  });
  if (problems.found.length > 0) {
    const lines = problems.found.map((problem) => folder.describe(problem));
    throw new UsageError(['nothing was frozen, because of these errors:', ...lines].join('\n'), 1);
  }
  if (files.length === 0) {
    console.log('Nothing to freeze: all goals are frozen already.');
    return 0;
  }
  // Some file systems ignore the case of a folder's name.
  if (index.some((line) => line.release.toLowerCase() === release.toLowerCase()))
    throw new UsageError(
      `the release ${release} is frozen, and cannot change: choose a new name`,
      1,
    );
  writeRelease(root, release, files, index);
  for (const { entry } of files) console.log(entry);
  console.log(
    `Frozen in ${join(root, frozenFolder, release)}. Keep ${join(root, frozenFolder)} with your lessons.`,
  );
  return 0;
}

/** Replaces the index last and at once, so that a release is never half frozen. */
function writeRelease(
  root: string,
  release: string,
  files: readonly (IndexLine & { readonly text: string })[],
  earlier: readonly IndexLine[],
): void {
  const written: string[] = [];
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    written.push(file);
  };
  const index = join(root, indexFile);
  try {
    for (const file of files) write(join(root, frozenPath(file)), file.text);
    write(`${index}.new`, formatIndex([...earlier, ...files]));
    renameSync(`${index}.new`, index);
  } catch (problem) {
    for (const file of written) rmSync(file, { force: true });
    throw new UsageError(
      `cannot write ${join(root, frozenFolder, release)}: ${describeSystemError(problem)}`,
      1,
    );
  }
}
