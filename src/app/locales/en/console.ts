/** The console's buttons and tips. */
export const messages = {
  linesAbove: (count: number) => `${count} more ${count === 1 ? 'line' : 'lines'} above`,
  toStart: 'Go to the start of the output',
  toPrompt: 'Back to the prompt',
  leaves: 'leaves the console',
  complete: 'Tab: complete the word',
  older: 'Older line in the history',
  newer: 'Newer line in the history',
  interrupt: 'Ctrl+C: interrupt',
};
