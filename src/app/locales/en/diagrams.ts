/** The messages of the diagrams' frame, and those that several diagrams use. */

export const messages = {
  diagram: (title: string) => `Diagram: ${title}`,
  choose: 'Choose a diagram',
  more: 'More',
  asText: 'Show as text',
  now: 'now',
  ago: (seconds: number) =>
    seconds < 120 ? `${Math.round(seconds)} s ago` : `${Math.round(seconds / 60)} min ago`,
  morePods: (count: number) => (count === 1 ? '1 more Pod' : `${count} more Pods`),
};
