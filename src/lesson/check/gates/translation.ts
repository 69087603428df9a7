/** Gate G7: no Chinese text is older than its English text. */
import type { Problem, ReadFile } from '../../read/index.ts';
import type { Findings } from '../findings.ts';
import { compareLanguages, lockFile, readLock } from '../translation.ts';

export function checkTranslation(read: ReadFile, id: string, findings: Findings): void {
  for (const { key, zh } of compareLanguages(read, id).stale) {
    const cause = `"${key}" was translated from an older English text: run npx kubarium lesson sync ${id}`;
    findings.report('G7', zh.place, cause);
  }
}

/** Reports an outdated lock file. A section that it does not list could become stale unnoticed. */
export function lockProblem(read: ReadFile, id: string): Problem | undefined {
  const { stale, lock } = compareLanguages(read, id);
  const known = readLock(read, id);
  const behind = Object.keys(lock).find((key) => lock[key] !== known[key]);
  if (behind === undefined || stale.length > 0) return undefined;
  const cause = `the entry for "${behind}" is missing or outdated: run npx kubarium lesson sync ${id}`;
  return { file: lockFile(id), line: 1, cause };
}
