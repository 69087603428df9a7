/** Parses the values of `--header 'Name: value'` options. */
export const parseHeaderOptions = (headers: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    headers.flatMap((text) => {
      const [, name, value = ''] = /^([^:]+):\s*(.*)$/.exec(text) ?? [];
      return name === undefined ? [] : [[name.toLowerCase(), value] as const];
    }),
  );
