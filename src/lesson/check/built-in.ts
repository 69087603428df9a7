/** Finds out whether a lesson belongs to a built-in course, for which gates G13 and G14 hold. */
import { Problems, type ReadFile } from '../read/index.ts';
import { openText } from '../read/text.ts';
import { parseYamlFile } from '../read/yaml-part.ts';

/** @param courses ids of the folder's courses. `readCourse` reports what is wrong with their files. */
export function isInBuiltInCourse(read: ReadFile, courses: readonly string[], id: string): boolean {
  return courses.some((course) => {
    const [file, ignored] = [`courses/${course}.yaml`, new Problems()];
    const data = parseYamlFile(file, openText(read, file, ignored) ?? '', ignored).data();
    const { builtIn, lessons } = (data ?? {}) as Readonly<Record<string, unknown>>;
    return builtIn === true && Array.isArray(lessons) && lessons.includes(id);
  });
}
