/** Decides which histories draw their random values as Kubarium 1.1.0 did, from one stream for each machine. */
import type { RecordedChoices } from '../kernel/choices.ts';
import { revisionOf, revisions } from './corrections.ts';
import { versionOfWorld } from './kubernetes/world-name.ts';

export const randomKey = 'random';

/** The book of a new history that needs the shared stream, such as one of an earlier lesson file. */
export const sharedStreamBook: RecordedChoices = { [randomKey]: 'shared' };

/** Only lesson files, and sessions up to 1.2.0, store a world without a version. All of them have the stream. */
export const hasSharedStream = (world: string, book: RecordedChoices | undefined): boolean =>
  versionOfWorld(world) === undefined ||
  revisionOf(book) <= revisions['1.1.0'] ||
  book?.[randomKey] === sharedStreamBook[randomKey];
