import type { FormKeys } from '../subject.ts';

export const overlay: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
