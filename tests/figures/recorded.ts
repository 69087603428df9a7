/** A figure that release 1.0.0 made. Articles contain such links, so it is never recorded again. */
import { readFileSync } from 'node:fs';
import { type Figure, parseFigure } from '../../src/app/teaching/figure/link.ts';

export const recordedFragment = readFileSync(
  new URL('./link-v1.txt', import.meta.url),
  'utf8',
).trim();
export const recordedFigure = parseFigure(recordedFragment) as Figure;
