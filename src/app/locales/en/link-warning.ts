/** The warnings about a link that not everyone can open. */

export const messages = {
  computer: (host: string) =>
    `Only this computer can open a link to ${host}. For other people, make the link on a hosted Kubarium page.`,
  network: (host: string) =>
    `Only computers in this network can open a link to ${host}. It may not work from home.`,
  file: 'a file',
  hosting: 'How to host the page',
};
