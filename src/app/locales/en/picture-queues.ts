import type { Wording } from '../../../lib/picture/phrase.ts';
import type { QueuesWords } from '../../../lib/picture/words/queues.ts';

export const messages: Wording<QueuesWords> = {
  title: 'Work queues',
  held: 'held',
  works: 'works by itself',
  notRunning: 'not running',
  queue: 'work queue',
  empty: 'empty',
  more: (count) => `${count} more`,
  took: 'took',
  created: 'created',
  deleted: 'deleted',
  changed: 'updated',
  bound: 'bound',
  started: 'started',
  reported: 'reported',
  containerRuns: 'container runs',
  watch: 'watch',
  noNode: 'no node',
};
