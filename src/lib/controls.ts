/** The groups of controls that a lesson can leave out for a newcomer. lessons/FORMAT.md describes each. */
export const controlGroups = [
  'editor',
  'application',
  'browser',
  'events',
  'components',
  'time',
  'terminals',
  'layout',
  'sharing',
] as const;

export type ControlGroup = (typeof controlGroups)[number];
