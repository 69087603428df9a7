/** `lesson check --watch`: checks again whenever a lesson file is saved. */
import { watch } from 'node:fs';

/** Editors save a file in several writes. */
const debounceMs = 100;

/** Runs until the process is stopped. */
export async function watchLessons(folder: string, check: () => Promise<number>): Promise<never> {
  let changed: () => void = () => undefined;
  watch(folder, { recursive: true }, () => changed());
  for (;;) {
    const next = new Promise<void>((resolve) => (changed = resolve));
    await check();
    console.log('watching for changes; press Ctrl-C to stop');
    await next;
    await new Promise((resolve) => setTimeout(resolve, debounceMs));
    console.log('');
  }
}
