/** The strings of the printable handout. */

export const messages = {
  handout: 'Handout',
  lesson: 'Lesson',
  print: 'Print',
  withSolution: 'Include the solution with its pictures, on separate pages',
  preparing: (step: number, all: number) => `Drawing the pictures: ${step} of ${all} steps…`,
  tooEarly: 'The handout is not ready. Cancel, and print again when the Print button is enabled.',
  failed: 'There is no such lesson.',
  name: 'Name',
  inTheEnd: 'The cluster at the end of the lesson',
  solution: (title: string) => `Solution: ${title}`,
  visit: (address: string) => `Open in the browser: ${address}`,
  byHand: (fault: string) => `In the cluster view: ${fault}`,
};
