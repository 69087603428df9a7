import type { Help } from './types.ts';

export const optionsHelp = {
  name: 'options',
  short: 'List the flags that every command accepts',
  usage: '',
  flags: {},
} as const satisfies Help;
