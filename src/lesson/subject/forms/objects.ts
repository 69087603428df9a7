import type { FormKeys } from '../subject.ts';

export const objects: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
