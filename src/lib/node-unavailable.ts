/** The reasons why the real computer cannot run the simulated Node.js. They must not enter a history. */

const headings = {
  download: 'a file of Node.js could not be downloaded',
  engine: 'WebAssembly is turned off or out of memory',
};

export type NodeObstacle = keyof typeof headings;

/** Returns a plain Error, which stops the world. Any other class would end only the program. */
export const nodeUnavailable = (obstacle: NodeObstacle, detail: string): Error =>
  new Error(`${headings[obstacle]}: ${detail}`);

/** Finds the reason in a crash's message. Only that text crosses from one thread to another. */
export const nodeObstacleIn = (message: string): NodeObstacle | undefined =>
  (['download', 'engine'] as const).find((obstacle) => message.includes(headings[obstacle]));
