/** The text of the crash dialog; loaded with it. */

export const messages = {
  crashTitle: 'The simulation stopped',
  crashText:
    'This is an error in Kubarium, not in your cluster. Your work is not lost. The bug report is a session file with this error and all your commands and files.',
  crashGoOn: 'Continue from before the error',
  crashGoBack: 'Undo the last action and continue',
  nodeObstacles: {
    download:
      'Kubarium could not download the files that run Node.js. Your work is not lost. Check your connection and try again. If that does not help, reload the page.',
    engine:
      'Node.js needs WebAssembly, which could not start. Your work is not lost. Close other tabs, allow WebAssembly in your browser’s security settings, and reload the page. If the site forbids it, its owner must allow wasm-unsafe-eval.',
  },
  tryAgain: 'Try again',
};
