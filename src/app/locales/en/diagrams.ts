/** The messages of the diagrams' frame. */

export const messages = {
  diagram: (title: string) => `Diagram: ${title}`,
  choose: 'Choose a diagram',
  more: 'More',
  asText: 'Show as text',
};
