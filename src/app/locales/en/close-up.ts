/** The controls around a close-up. */
export const messages = {
  label: (title: string) => `Close-up: ${title}`,
  keys: 'Arrow keys move, and Enter opens the inspector.',
  keysInTime: 'Arrow keys move. Enter opens the inspector, or moves the cluster to that time.',
  toPresent: 'Back to the present',
  form: 'Kind of close-up',
  wholeCluster: 'Whole cluster',
  back: 'Back to the close-up',
  marked: 'The objects of the close-up have a ring.',
  scrubbing: 'The close-up returns when you release the timeline.',
  close: 'Close this close-up',
  browser: 'Show the browser beside the close-up',
  playAgain: 'Play again',
  stop: 'Stop the replay',
  before: 'Before',
  moment: (number: number) => `Show number ${number}`,
  explanation: 'What happened',
  pick: 'Choose in the picture',
  pickOr: 'Choose in the picture, or:',
  guess: (option: string) => `Guess: ${option}`,
  missing: (name: string) => `There is nothing to show of ${name} at this time.`,
  empty: 'Create a Pod, a Deployment or a Service to see its close-up.',
};

export type CloseUpMessages = typeof messages;
