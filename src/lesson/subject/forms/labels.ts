import type { FormKeys } from '../subject.ts';

export const labels: FormKeys = {
  fields: ['other-labels', 'owner'],
  defaultFields: ['other-labels'],
  paths: [],
  moments: ['selector', 'relabelled', 'matched', 'deleted'],
};
