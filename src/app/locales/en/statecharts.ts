/** The messages around a statechart. The names of charts, states and events are in `charts.ts`. */

export const messages = {
  chooseChart: 'Choose a chart',
  controller: 'Controller',
  ownOnly: 'Only my own requests',
  enlarge: 'Enlarge',
  asText: 'Show as text',
  states: 'States',
  legend: { count: 'in it now', entries: 'times entered', recent: 'times entered recently' },
  clickHint: 'Click a state to pause the next time it is entered.',
  describeState: (name: string, count: number, entries: number) =>
    `${name}: ${count} now, entered ${entries === 1 ? 'once' : `${entries} times`}.`,
  pauseOnEntry: 'Pause when it is entered',
  paused: (name: string, state: string) => `Paused: ${name} entered “${state}”.`,
  movedOn: (state: string) => `It went on to “${state}” in the same instant.`,
  showPause: 'Show it in the state diagram',
  lastTransition: 'Last transition',
  went: (name: string, from: string, to: string) =>
    from === to ? `${name} entered “${to}” again.` : `${name} went from “${from}” to “${to}”.`,
  started: (name: string, state: string) => `${name} started in “${state}”.`,
  nothingYet: 'Nothing has run through this chart recently.',
  nothingOfMine: 'You have sent no request yet. Run a kubectl command.',
  path: 'Its path',
  earlier: 'Earlier transitions are not kept.',
  start: 'start',
  exits: 'Transitions from here',
  finalState: 'This is a final state.',
  dueIn: (seconds: string) => `in ${seconds} s`,
  latest: 'Follow the latest',
  omitted: (count: number) => `${count} more are not listed.`,
  stopped: 'stopped',
  transition: (from: string, to: string, event: string) =>
    `From “${from}” to “${to}” on “${event}”:`,
  position: 'Time on the timeline',
};
