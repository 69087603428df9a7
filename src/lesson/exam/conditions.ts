/**
 * The conditions of the real exams. Practice mode can relax each of them.
 *
 *     vim    vim is the default editor, and nothing helps with YAML
 *     ssh    the base host has no Kubernetes tools, so the work needs ssh
 *     sudo   ssh logs in as an ordinary user, who needs sudo
 */
export const allConditions = ['vim', 'ssh', 'sudo'] as const;

export type Condition = (typeof allConditions)[number];

/** Whether a value lists conditions, each once and in the order of `allConditions`. */
export const isConditionList = (value: unknown): value is readonly Condition[] =>
  Array.isArray(value) &&
  JSON.stringify(allConditions.filter((each) => value.includes(each))) === JSON.stringify(value);

/** Returns the conditions that an attempt left out. An edition without conditions has none to relax. */
export const relaxedConditions = (kept: readonly Condition[] | undefined): Condition[] =>
  allConditions.filter((each) => kept?.includes(each) === false);
