import type { FormKeys } from '../subject.ts';

export const replicas: FormKeys = {
  fields: [],
  defaultFields: [],
  paths: [],
  moments: [],
};
