/** The texts about a visitor's failed request. Code is in backquotes. */
export const messages = {
  title: (time: string): string => `Failed request at ${time}`,
  took: (ms: number): string => `${ms} ms`,
  back: 'Back to now',
  close: 'Close, and stay at this moment',
  seeking: 'Going back to that moment…',
  path: 'The path of the request',
  visitor: 'Visitor',
  address: 'Address',
  podOn: (node: string): string => `Pod on ${node}`,
  failedHere: 'failed here',
  sentenceGap: ' ',
  withheld: 'Finding the cause is your task, so calls from a Pod to other Services are not shown.',
  why: 'Why?',
  upstream: (caller: string, called: string): string =>
    `\`${caller}\` needed an answer from \`${called}\`.`,
  unknown: 'The state of the cluster at this moment does not show why the request failed.',
};
