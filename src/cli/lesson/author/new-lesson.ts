/** `lesson new`: creates a small working lesson as a starting point. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../command.ts';
import { templateFiles } from './lesson-template.ts';

export function createLesson(folder: string, id: string): number {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id)) {
    throw new UsageError(`a lesson needs an id of small letters, digits and hyphens: like-this`);
  }
  const own = join(folder, id);
  if (existsSync(own)) throw new UsageError(`there is a folder ${own} already`, 1);
  mkdirSync(own, { recursive: true });
  for (const [name, text] of Object.entries(templateFiles(id)))
    writeFileSync(join(own, name), text);
  console.log(`${own} is there, and works. Change it, and let it be checked whenever you save:`);
  console.log(`  npx kubarium lesson check ${id} --watch`);
  return 0;
}
