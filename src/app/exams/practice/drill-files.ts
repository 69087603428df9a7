/** The files of all drills, in one chunk. */
import type { SourceFiles } from '../../../worker/for-lessons.ts';

const texts = import.meta.glob<string>('../../../../lessons/practice/drills/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const drillFiles: SourceFiles = Object.fromEntries(
  Object.entries(texts).map(([path, text]) => [path.replace('../../../../lessons/', ''), text]),
);
