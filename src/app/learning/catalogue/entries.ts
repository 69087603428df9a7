/** Everything that the catalogue lists. Only the catalogue downloads this. */
import { entries } from 'virtual:lessons/list';
import { courses } from '../library/lessons.ts';
import { arrangeCatalogue } from './path.ts';

export const contents = arrangeCatalogue(courses, entries);
