import type { Wording } from '../../../lib/picture/phrase.ts';
import type { LabelsWords } from '../../../lib/picture/words/labels.ts';

const pods = (count: number): string => (count === 1 ? '1 Pod' : `${count} Pods`);

export const messages: Wording<LabelsWords> = {
  title: 'Labels',
  selector: 'selector',
  and: 'and',
  added: 'added',
  none: 'none',
  everyPod: 'every Pod',
  noPods: 'no Pods',
  noLabels: 'no labels',
  absent: (key) => `no ${key} label`,
  selected: 'selected',
  newSelected: 'new, selected',
  notSelected: 'not selected',
  stillRuns: 'not selected, still runs',
  selectedOf: (count, total) => `selects ${count} of ${total}`,
  owner: (name) => `belongs to ${name}`,
  noOwner: 'no owner',
  selectorSet: (selector) => `The selector is now ${selector}.`,
  relabelled: (count) => `The labels of ${pods(count)} changed.`,
  matched: (count, total) => `The selector matches ${count} of ${pods(total)}.`,
  deleted: (count) => `${pods(count)} ${count === 1 ? 'was' : 'were'} deleted.`,
};
