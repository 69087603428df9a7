/** `lesson sync`: lists outdated Chinese texts, and shows what changed in the English. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { wordsFiles } from '../../../lesson/read/languages.ts';
import { LessonFolder } from '../folder.ts';
import {
  compareLanguages,
  hashOf,
  lockFile,
  splitSections,
  type StaleTranslation,
} from '../../../lesson/check/translation.ts';

/** The number of commits to search for the earlier English text. */
const versions = '100';

/** @param isAccepted confirms that the Chinese still matches the English. */
export function syncLesson(root: string, id: string, isAccepted: boolean): boolean {
  const folder = new LessonFolder(root);
  const { read } = folder;
  if (read(`${id}/lesson.yaml`) === undefined) {
    console.log(`${id}: a challenge has both languages in one file, and needs no sync`);
    return true;
  }
  if (Object.values(wordsFiles).some((name) => read(`${id}/${name}`) === undefined)) {
    console.log(`${id}: a lesson in one language needs no sync`);
    return true;
  }
  const { stale, lock } = compareLanguages(read, id);
  if (isAccepted || stale.length === 0) {
    writeFileSync(folder.locate(lockFile(id)), `${JSON.stringify(lock, null, 2)}\n`);
    console.log(`${id}: the Chinese translation is up to date`);
    return true;
  }
  const earlier = earlierTexts(folder.locate(id));
  for (const each of stale) {
    const { file, line } = each.zh.place;
    console.log(
      `${folder.locate(file)}:${line}: "${each.key}" was translated from an older English text`,
    );
    for (const changed of differenceOf(each, earlier)) console.log(`    ${changed}`);
  }
  console.log(
    `update the translation or, if it is still correct, run: npx kubarium lesson sync ${id} --accept`,
  );
  return false;
}

function differenceOf({ key, en, hash }: StaleTranslation, earlier: readonly string[]): string[] {
  const before = earlier
    .map((text) => splitSections('', text).get(key)?.text)
    .find((text) => text !== undefined && hashOf(text) === hash);
  const now = en.text.split('\n');
  if (before === undefined) return now.map((line) => `  ${line}`);
  const old = before.split('\n');
  return [
    ...old.filter((line) => !now.includes(line)).map((line) => `- ${line}`),
    ...now.filter((line) => !old.includes(line)).map((line) => `+ ${line}`),
  ];
}

/** Returns the committed versions of the English file, newest first; none without git. */
function earlierTexts(folder: string): string[] {
  const git = (...words: string[]): string =>
    spawnSync('git', words, { cwd: folder, encoding: 'utf8' }).stdout ?? '';
  const commits = git('log', '--format=%H', '-n', versions, '--', 'en.md').split('\n');
  return commits
    .filter((commit) => commit !== '')
    .map((commit) => git('show', `${commit}:./en.md`));
}
