/** A live figure, and the dialog that makes one. */
export const messages = {
  frameTitle: 'A live Kubernetes cluster',
  startAgain: 'Start again',
  openFull: 'Open in Kubarium',
  paused: 'Paused',
  nodeUnavailable:
    'Node.js could not be loaded. It needs a connection and WebAssembly. Press “Start again”.',
  crashed: 'The simulation had an internal error. Press “Start again”.',
  stalled: 'The simulation is not responding.',
  differs: 'This figure was made with another version of Kubarium, and its cluster differs now.',
  failed: (label: string) => `“${label}” failed.`,
  failures: {
    output: (text: string) => text,
    status: (status: string) => `The command’s exit status is ${status}.`,
    noPod: (name: string) => `${name} has no Pod now.`,
    noWorkload: (name: string) => `There is no workload called ${name}.`,
    noMachine: (name: string) => `There is no machine called ${name}.`,
    notRunning: (name: string) => `${name} is not running now.`,
    faultForm: (form: string) => `Write this fault as: ${form}`,
    incomplete: () => 'The command is incomplete. A quote or a bracket may be missing.',
    busy: () => 'Earlier commands are still running. Wait, or press “Start again”.',
    editor: () => 'The command needs an editor, and a figure has none.',
  },
  problems: {
    damaged:
      'This figure’s link is damaged or cut off. Its author needs to copy the whole link again.',
    newer: 'This figure was made with a newer version of Kubarium than this site has.',
    tooManyButtons: 'This link has too many buttons. A figure can have up to three.',
  },
  // The dialog
  title: 'Make a figure',
  about:
    'A small live picture of this cluster, for your notes or an article. It starts at the moment that was shown.',
  notFromTask:
    'A figure would reveal the setup of this task. Make one in the sandbox or in a lesson.',
  view: 'View',
  language: 'Language',
  readers: 'The reader’s',
  light: 'Light',
  dark: 'Dark',
  buttons: 'Buttons',
  addButton: 'Add a button…',
  allButtons: 'A figure can have up to three buttons.',
  ownButton: 'Your own command or fault',
  recent: 'Recent commands',
  label: (number: number) => `Label of button ${number}`,
  action: (number: number) => `Command or fault of button ${number}`,
  remove: (number: number) => `Remove button ${number}`,
  longLabel: (most: number) => `The figure shortens this label to ${most} characters.`,
  noAction: 'Enter a command or a fault, or remove this button.',
  podLookup: 'At each press, {pod:NAME} becomes a current Pod of the workload NAME.',
  slowFault:
    'Pods leave a failed node only after more than five minutes. The speed “explain” shortens the wait.',
  longHistory: (minutes: number) =>
    `Each reader’s browser first replays ${minutes} minutes of history. A figure from a new session starts faster.`,
  tooLong:
    'This is too long for a link. Build the cluster in a new session, with fewer commands and files.',
  preview: 'Preview',
  copyCode: 'Copy the HTML code',
  copyLink: 'Copy the link',
  codeCopied: 'Copied. Paste it into your page’s HTML.',
  linkCopied: 'Link copied.',
  notCopied: 'The browser did not allow copying. Select the text and copy it yourself.',
  suggestions: {
    deletePod: (name: string) => `Delete a Pod of ${name}`,
    killContainer: (name: string) => `Kill a container of ${name}`,
    scaleUp: (name: string) => `Scale ${name} up`,
    scaleDown: (name: string) => `Scale ${name} down`,
    restart: (name: string) => `Restart ${name}`,
    powerOff: (name: string) => `Power off ${name}`,
    powerOn: (name: string) => `Power on ${name}`,
    drain: (name: string) => `Drain ${name}`,
    uncordon: (name: string) => `Uncordon ${name}`,
  },
};

export type FigureMessages = typeof messages;
