import type { FormKeys } from '../subject.ts';

export const placement: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
