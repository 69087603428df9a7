/** The strings of the help dialog, loaded when it opens. */

export const messages = {
  helpTitle: 'Help',
  licences: 'Licences and credits',
  helpIntro:
    'A simulated Kubernetes cluster runs in this tab. Type kubectl commands in the console, ' +
    'and the cluster view shows what the cluster does.',
  manualTopics: {
    lesson: 'Working through a lesson',
    sandbox: 'Trying things yourself',
    catalogue: 'Finding a lesson',
    exam: 'Mock exams',
    dailyReview: 'Daily review',
    onCall: 'On call',
    presenting: 'Presenting a demo',
    plans: 'Course plans',
    marks: 'Marking homework',
    class: 'A live class',
    teaching: 'Teaching',
    differences: 'Differences from a real cluster',
    home: 'All pages and search',
  },
  shortcuts: 'Shortcuts',
  keysType: 'What you type goes to the console, even after you click somewhere else.',
  keysOnStage: 'In the cluster view (reach it with F6 or Tab)',
  keyNextStep: 'Next step of the lesson',
  keyArea: 'Go to the next part of the page',
  keyMaximise: 'Maximise the current pane, or show all panes',
  keyInspect: 'Open the inspector; arrow keys move',
  keyPlay: 'Play or pause',
  keyStep: 'Step back, step forward',
  keyUndo: 'Undo, outside of text fields',
  keyPanes: 'Go to the console, go to the editor',
  keyPresent: 'Present',
  keyLooks: 'Theme, language',
  keyHelp: 'This help',
  keysOfTerminals: (modifiers: string) => `Terminals: hold ${modifiers}`,
  keyNextTerminal: 'Go to the next terminal',
  keySplit: 'Side by side, or tabs only',
  keyCloseTerminal: 'Close the terminal',
  keyNames: 'In the lesson’s text: highlight the previous or next name',
  keyOutput: 'In the console: start of the output, back to the prompt',
  keyEscape: 'Close, or clear the selection',
  keyActions: 'Actions for the selected object',
  settings: 'Settings',
  singleKeys: 'Single-key shortcuts in the cluster view',
  reduceMotion: 'Reduce motion',
  closeUp: 'How to read a close-up',
  closeUpLegend:
    'A close-up shows a few objects. Numbers mark what the last action caused, and old values are struck out. “Play again” shows the numbers one by one, and “Whole cluster” shows where the objects are. To open one, click an object and choose “Close-up”.',
  legend: 'How to read the node view',
  legendRim:
    'A capsule is a Pod, with its name and status. All its containers share one IP address.',
  legendAnchor:
    'The squares are containers. The anchor is the pause container, which holds the Pod’s IP address.',
  legendFlag: 'Coloured tags are labels. Point at one to highlight the Pods that have it.',
  legendLines:
    'Grey lines go from an owner to the objects it owns. Coloured lines go from a Service to the Pods it selects, and are dotted if the Pod is not ready.',
  legendRing:
    'A ring shows the time left until a container restarts, a grace period ends or an image is pulled.',
  legendWater:
    'The water level is the share of a node’s CPU that its Pods reserve with requests. The dashed line is the same for memory. Neither shows actual usage.',
  legendBuoy:
    'A card with a ring is a Service: one stable address for a group of Pods. It does not run on any node.',
  reportBug:
    'Found a bug in Kubarium? A bug report is a file with this session’s commands and files, and your browser’s version. The page does not send it.',
  legendTank:
    'A large box is a machine, usually a node. It is hatched when it is powered off or unreachable.',
  legendDone: 'A Pod with a double border has completed. A Pod with a crack has failed.',
  legendGlow: 'The component that acts in the latest explanation lights up.',
  legendTicks:
    'On the timeline, a flag is one of your commands. Green marks mean ready, amber a warning, red a failure.',
  legendVisitors:
    'Click a Service or an Ingress to send it visitors. A chart shows their requests; click a red mark to see why one failed.',
};
