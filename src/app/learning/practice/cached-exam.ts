/** Keeps a running exam as it was parsed, so that a reload shows its task without starting a worker. */
import { fnv1a } from '../../../kernel/fnv.ts';
import type { Exam } from '../../../worker/for-lessons.ts';
import { loadSnapshot, storeSnapshot } from '../../session/snapshot-store.ts';

/** The checksum covers this chunk's URL, so that another build parses the exam itself. */
const checksumOf = (exam: Exam): number => fnv1a(import.meta.url + JSON.stringify(exam));

export async function cachedExam(key: string, parse: () => Promise<Exam>): Promise<Exam> {
  // In development the files change, and the URL does not.
  if (import.meta.env.DEV) return parse();
  const found = (await loadSnapshot(key)) as { exam?: Exam; checksum?: number } | undefined;
  if (found?.exam && found.checksum === checksumOf(found.exam)) return found.exam;
  const exam = await parse();
  void storeSnapshot(key, { exam, checksum: checksumOf(exam) });
  return exam;
}
