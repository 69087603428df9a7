/** Collects the class's work from the server: each lesson's furthest session, and every exam. */
import { strToU8, zipSync } from 'fflate';
import type { BoardRow, LearnerDetails } from '../../../lib/classroom.ts';
import { isObject } from '../../../lib/json.ts';
import { download } from '../../ui/download.ts';
import { askAsTeacher } from './teacher.ts';

interface CollectedFile {
  readonly path: string;
  readonly kind: 'result' | 'exam';
  readonly text: string;
}

/** Downloads one zip, for `kubarium lesson results`. Rejects if the server does not send everything. */
export async function downloadWork(learners: readonly BoardRow[]): Promise<void> {
  const files = (await collect(learners)).map(({ path, text }) => [path, strToU8(text)] as const);
  download('kubarium-class.zip', new Uint8Array(zipSync(Object.fromEntries(files))));
}

/** Fills the class's gradebook with the files of the zip. Rejects if the server does not send everything. */
export async function markWork(learners: readonly BoardRow[]): Promise<void> {
  const { replaceBoardFiles } = await import('../marks/add-files.svelte.ts');
  const files = (await collect(learners)).map(({ path, kind, text }) => {
    const source = strToU8(text);
    return { path, kind, source, size: source.length, depth: 2 };
  });
  await replaceBoardFiles(files);
}

async function collect(learners: readonly BoardRow[]): Promise<readonly CollectedFile[]> {
  const files: CollectedFile[] = [];
  for (const { id, name } of learners) {
    const details = await askAsTeacher<LearnerDetails>(`learners/${id}`);
    if ('problem' in details) throw new Error(details.problem);
    const stem = `${name.replace(/[^\p{L}\p{N}]+/gu, '-')}-${id}`;
    // The name on the board counts, whatever a file says.
    for (const lesson of Object.keys(details.value.lessons)) {
      const text = await fetchFile(`learners/${id}/best/${lesson}`, ({ result, ...session }) => ({
        ...session,
        result: { ...(isObject(result) && result), name },
      }));
      files.push({ path: `${lesson}/${stem}.json`, kind: 'result', text });
    }
    for (const [key, { at }] of Object.entries(details.value.exams)) {
      const text = await fetchFile(`learners/${id}/exams/${key}`, ({ percent: _, ...exam }) => ({
        ...exam,
        name,
      }));
      const path = `${key.split('.')[0]}/${stem}-${at.replaceAll(/[-:.]/g, '')}.json`;
      files.push({ path, kind: 'exam', text });
    }
  }
  return files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

/** Returns a file's text after a change. A damaged file is empty, so that its mark names a problem. */
async function fetchFile(
  path: string,
  change: (file: Readonly<Record<string, unknown>>) => object,
): Promise<string> {
  const reply = await askAsTeacher(path);
  if ('problem' in reply && reply.problem !== 'invalid') throw new Error(reply.problem);
  try {
    return 'value' in reply && isObject(reply.value) ? JSON.stringify(change(reply.value)) : '';
  } catch {
    // It is nested too deeply.
    return '';
  }
}
