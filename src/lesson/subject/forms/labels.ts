import type { FormKeys } from '../subject.ts';

export const labels: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
