/** The offer to add a real file that a command has asked for. */
import { describeDownloadProblem, type DownloadProblem } from '../../../lib/web/downloads.ts';

export const messages = {
  label: 'Missing file',
  canDownload: 'Kubarium lacks this file. Download it from the real internet?',
  cannotDownload: 'Kubarium cannot download this file. Save it from this link, and drop it here:',
  failed: (problem: DownloadProblem): string =>
    `The file was not added: ${describeDownloadProblem(problem)}.`,
  dropInstead: ' You can save it yourself, and drop it here.',
  download: 'Download',
  downloading: 'Downloading…',
  choose: 'Choose a file…',
  close: 'Close the offer',
  added: (name: string): string => `${name} is now part of this session.`,
  pressEnter: ' Press Enter to run the command again.',
  runAgain: ' Run the command again.',
  standIn:
    ' A controller that Kubarium lacks runs as a stand-in, so its custom resources will have no effect.',
};
