/** The lesson panel's messages for challenges. */

export const messages = {
  title: 'Challenges',
  about: 'Each one is a cluster with a fault. Find the cause and fix it.',
  cause: 'The cause',
  more: 'More challenges',
};
