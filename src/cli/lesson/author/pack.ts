/** `lesson pack`: writes lessons into one file that the page opens. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { createPack, readPack } from '../../../lesson/pack.ts';
import { UsageError } from '../../command.ts';
import { describeSystemError } from '../../files.ts';
import { bundledLessons, LessonFolder, readerOf } from '../folder.ts';
import { loadLesson } from './playthrough.ts';

/** Returns the text of a pack. Throws if the page would refuse it. */
export function packLessons(folder: string, ids: readonly string[]): string {
  for (const id of ids) loadLesson(folder, id);
  const text = `${JSON.stringify(createPack(readerOf(folder), ids), null, 1)}\n`;
  const contents = readPack(text);
  if ('problem' in contents) throw new UsageError(contents.problem, 1);
  return text;
}

export function writePack(folder: string, ids: readonly string[], file: string): number {
  const text = packLessons(folder, ids);
  try {
    if (existsSync(file) && !readFileSync(file, 'utf8').includes('"kubarium-lessons"'))
      throw new Error('it exists, and is not a lesson pack');
    writeFileSync(file, text);
  } catch (problem) {
    throw new UsageError(`cannot write ${file}: ${describeSystemError(problem)}`, 1);
  }
  for (const id of ids) warnOfBuiltInId(folder, id);
  console.log(`Wrote ${file}. Drop it on the page, or put it beside the page and link to:`);
  console.log(`  ?pack=${encodeURIComponent(basename(file))}#lesson=${ids[0]}`);
  return 0;
}

export function warnOfBuiltInId(folder: string, id: string): void {
  const isIn = (root: string): boolean => new LessonFolder(root).has(id);
  if (resolve(folder) === bundledLessons() || !isIn(folder) || !isIn(bundledLessons())) return;
  console.error(`The page will show its built-in lesson "${id}" instead. Give yours another id.`);
}
