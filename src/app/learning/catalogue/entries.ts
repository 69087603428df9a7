/** Everything that the catalogue lists. Only the catalogue downloads this. */
import type { CatalogueEntry } from '../../../worker/protocol.ts';
import { courses } from '../../state/lessons.ts';
import { arrangeCatalogue } from './path.ts';

const files = import.meta.glob<CatalogueEntry>(
  ['../../../../lessons/*/lesson.yaml', '../../../../lessons/broken/*.yaml', '!**/shared.yaml'],
  { eager: true, import: 'default', query: '?list' },
);

export const contents = arrangeCatalogue(courses, Object.values(files));
