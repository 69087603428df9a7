/** The files of all drills, in one chunk. */
import type { SourceFiles } from '../../../worker/for-lessons.ts';

const texts = import.meta.glob<string>(
  [
    '../../../../lessons/practice/drills/*.yaml',
    '../../../../lessons/released/*/drills/*.yaml',
    '../../../../lessons/released/index.txt',
  ],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

export const drillFiles: SourceFiles = Object.fromEntries(
  Object.entries(texts).map(([path, text]) => [path.replace('../../../../lessons/', ''), text]),
);
