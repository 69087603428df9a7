/** Finds the lessons of the built-in courses, for which stricter gates hold. */
import { Problems, type ReadFile } from '../read/index.ts';
import { openText } from '../read/text.ts';
import { parseYamlFile } from '../read/yaml-part.ts';

/** @param courses ids of the folder's courses. `readCourse` reports what is wrong with their files. */
export function builtInLessons(
  read: ReadFile,
  courses: readonly string[],
  lists: readonly string[] = ['lessons'],
): string[] {
  return courses.flatMap((course) => {
    const [file, ignored] = [`courses/${course}.yaml`, new Problems()];
    const data = parseYamlFile(file, openText(read, file, ignored) ?? '', ignored).data();
    const fields = (data ?? {}) as Readonly<Record<string, unknown>>;
    return fields['builtIn'] === true ? lists.flatMap((key) => fields[key] ?? []).map(String) : [];
  });
}
