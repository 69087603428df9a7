/** The texts of the frame around a statechart. */

export const messages = {
  title: 'State diagram',
  empty: 'The chart appears when its object exists.',
};
