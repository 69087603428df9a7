/** Returns the home directory of a machine's console user. */
export const homeOf = (role: string): string =>
  role === 'workstation' ? '/home/learner' : '/root';
