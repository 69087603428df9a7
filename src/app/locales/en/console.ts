/** The console's buttons and tips. */
export const messages = {
  linesAbove: (count: number) => `${count} more ${count === 1 ? 'line' : 'lines'} above`,
  toStart: 'Go to the start of the output',
  toPrompt: 'Back to the prompt',
  outputCut: 'The output continues. The console’s Plain text view has all of it.',
  space: 'space',
  terminals: 'Terminals',
  nextTerminal: 'Next terminal',
  closeTerminal: (number: number) => `Close terminal ${number}`,
  sideBySide: 'Side by side',
  hasNews: ', new output',
  runIn: (number: number) => `Run in terminal ${number}`,
  runInNew: 'Run in a new terminal',
  held: (count: number) =>
    `${count === 1 ? '1 command waits' : `${count} commands wait`} for the cluster. Ctrl+C cancels.`,
  dropped: 'These commands did not run. Press ↑ to enter them again.',
  opensTerminal: 'opens a second terminal',
  leaves: 'leaves the console',
  ctrlW:
    'In a browser, Ctrl+W closes the tab. Use Ctrl+Alt+W instead, or Ctrl+F to search in nano.',
  editorHasTerminal: 'This terminal is running an editor. Close the file to get the prompt back.',
  complete: 'Tab: complete the word',
  older: 'Older line in the history',
  newer: 'Newer line in the history',
  interrupt: 'Ctrl+C: interrupt',
  typeExit: 'Run exit',
  waitingCommands: (count: number) =>
    `${count === 1 ? 'This command is' : `${count} commands are`} waiting.`,
  waitsForClock: 'The simulation is paused, so the previous command cannot finish.',
  waitsForCommand: 'Another command is still running. Wait for it, or stop it with Ctrl+C.',
  waitsForEditor: 'A file is open in the editor. Save it or close it there.',
  waitsForExit: 'The console is logged in to a machine or a container. Leave it with exit.',
  waitsForQuote:
    'The shell expects the rest of a command, such as a closing quote. Cancel it with Ctrl+C.',
};
