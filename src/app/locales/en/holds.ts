/** The messages about held components and running timers. */

export const messages = {
  title: 'Held components',
  held: 'Held',
  step: 'Take one',
  stepOf: (component: string) => `Take one: ${component}`,
  release: 'Release',
  releaseOf: (component: string) => `Release ${component}`,
  releaseAll: 'Release all',
  queueOf: (component: string) => `Work queue of ${component}`,
  empty: 'queue is empty',
  notRunning: 'not running',
  waiting: (count: number) => `${count} waiting`,
  more: (count: number) => `${count} more`,
  timers: 'Running timers',
  skipTo: (what: string) => `Skip to the end of: ${what}`,
  waits: {
    grace: 'Grace period, then SIGKILL',
    backoff: (container: string) => `Back-off, then ${container} is tried again`,
    pull: (container: string) => `Pulling the image of ${container}`,
  },
};
