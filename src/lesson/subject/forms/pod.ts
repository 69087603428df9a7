import type { FormKeys } from '../subject.ts';

export const pod: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
