/** Reads the blueprints that an exam had in earlier releases. tools/record-exams.ts writes them. */
import type { Problems } from '../../read/problems.ts';
import { openText, type ReadFile } from '../../read/text.ts';
import { parseYamlFile, type YamlPart } from '../../read/yaml-part.ts';
import type { ExamHistory, QuestionPool } from '../blueprint.ts';

export const releasedFile = (exam: string): string => `practice/released/${exam}.yaml`;

/** Returns the oldest blueprint first; none if the exam has no such file. */
export function readReleased(
  read: ReadFile,
  exam: string,
  problems: Problems,
): ExamHistory['released'] {
  const file = releasedFile(exam);
  const text = read(file) && openText(read, file, problems);
  return parseYamlFile(file, text ?? '[]', problems)
    .items()
    .map((part) => {
      const fields = part.fields(['release', 'minutes', 'pass'], ['tasks', 'pools']);
      return {
        release: fields.release.text(),
        minutes: fields.minutes.count(),
        pass: fields.pass.count(),
        tasks:
          fields.tasks?.entries().map(([id, points]) => ({ id, points: points.count() })) ?? [],
        pools: fields.pools?.items().map(readPool) ?? [],
      };
    });
}

function readPool(part: YamlPart): QuestionPool {
  const { domain, count, ids } = part.fields(['domain', 'count', 'ids']);
  return { domain: domain.id(), count: count.count(), ids: ids.items().map((id) => id.id()) };
}
