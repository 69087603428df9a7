/** The texts of the visitors in the node view and the application view. */
export const messages = {
  visitorsOf: (target: string): string => `Visitors to ${target}`,
  start: 'Send visitors',
  stop: 'Stop visitors',
  rate: (rate: number): string => `${rate}/s`,
  receives: (name: string, rate: number): string => `Requests a second to ${name}: ${rate}`,
  failedAt: (name: string, count: number): string =>
    `${count} recent ${count === 1 ? 'request' : 'requests'} failed at ${name}. Show the last one`,
};
