/** Parses all `--header 'Name: value'` options. */
export const parseHeaderOptions = (args: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    args.flatMap((word, i) => {
      const text = word === '--header' ? args[i + 1] : /^--header=(.*)$/.exec(word)?.[1];
      const [, name, value = ''] = /^([^:]+):\s*(.*)$/.exec(text ?? '') ?? [];
      return name === undefined ? [] : [[name.toLowerCase(), value] as const];
    }),
  );
