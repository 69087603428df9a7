
export const optionsHelp = {
  name: 'options',
  short: 'Print the list of flags inherited by all commands',
  long: '',
  examples: '',
  usage: '',
  flags: {
  },
} as const;
