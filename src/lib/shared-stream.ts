/** Decides which histories draw their random values as Kubarium 1.1.0 did, from one stream for each machine. */
import type { RecordedChoices } from '../kernel/choices.ts';
import { revisionOf, revisions } from './corrections.ts';
import { versionOfWorld } from './kubernetes/world-name.ts';

export const randomKey = 'random';

/** The book of a new history that needs the shared stream, such as one of an earlier lesson file. */
export const sharedStreamBook: RecordedChoices = { [randomKey]: 'shared' };

/** A world without a version is that of an existing script, which must print the same names. */
export const hasSharedStream = (world: string, book: RecordedChoices | undefined): boolean =>
  versionOfWorld(world) === undefined ||
  revisionOf(book) <= revisions['1.1.0'] ||
  book?.[randomKey] === sharedStreamBook[randomKey];
