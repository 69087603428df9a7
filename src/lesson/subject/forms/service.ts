import type { FormKeys } from '../subject.ts';

export const service: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
