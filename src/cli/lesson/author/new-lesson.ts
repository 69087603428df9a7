/** `lesson new`: creates a small working lesson as a starting point. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../command.ts';
import { LessonFolder } from '../folder.ts';
import { templateFiles } from './lesson-template.ts';

export function createLesson(folder: string, id: string): number {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id)) {
    throw new UsageError(
      `a lesson id must consist of lowercase letters, digits and hyphens: like-this`,
    );
  }
  const own = join(folder, id);
  if (existsSync(own)) throw new UsageError(`the folder ${own} already exists`, 1);
  if (new LessonFolder(folder).has(id))
    throw new UsageError(`${folder} already has a lesson with the id "${id}"`, 1);
  mkdirSync(own, { recursive: true });
  for (const [name, text] of Object.entries(templateFiles(id)))
    writeFileSync(join(own, name), text);
  console.log(`Created ${own}. Edit it, and run this command to check it whenever you save:`);
  console.log(`  npx kubarium lesson check ${id} --watch`);
  return 0;
}
