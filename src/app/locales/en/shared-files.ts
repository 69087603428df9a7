/** The texts of the dialog that chooses the imported files of a link or an export. */
export const messages = {
  title: 'Files to include',
  about:
    'Whoever gets this can read the ticked files, and everything that you typed. This browser keeps all your files.',
  used: 'Used in the session',
  ignored: 'Ignored by Git, or usually private',
  unused: 'Not used',
  placeholder: 'a placeholder without its content',
  checking: 'Replaying the session to check its files…',
  count: (included: number, all: number) => `Included: ${included} of ${all}.`,
  affected: 'Without the others, these fail or are missing in the replay:',
  failed: 'The session could not be replayed, so no file can be left out.',
  includeAll: 'Include all files',
};
