/** The text of the crash dialog; loaded with it. */

export const messages = {
  crashTitle: 'The simulation stopped',
  crashText:
    'This is an error in Kubarium, not in your cluster. Your work is not lost. The bug report is a session file with this error and all your commands and files.',
  crashGoOn: 'Continue from before the error',
  crashGoBack: 'Undo the last action and continue',
};
