/** The names that inputs and trace records have for the console's numbered terminals. */

/** The number of terminals that the page offers. A world has no limit. */
export const maxTerminals = 4;

/** The width of a terminal, unless an input gives another. */
export const defaultColumns = 120;

export const terminalName = (number: number): string =>
  number === 1 ? 'console' : `console-${number}`;

/** Returns a terminal's number, or undefined for another name, such as `worker-1/1`. */
export function terminalNumber(name: string): number | undefined {
  const found = /^console(?:-([2-9]))?$/.exec(name);
  return found === null ? undefined : Number(found[1] ?? 1);
}

/** Splits `minikube tunnel  # terminal 2`, as lessons write it, into command and terminal number. */
export function parseTerminalComment(written: string): { text: string; terminal: number } {
  const [, text = written, number = '1'] = /^(.*\S)\s+# terminal (\d)$/.exec(written) ?? [];
  const terminal = Number(number);
  return terminal >= 1 && terminal <= maxTerminals
    ? { text, terminal }
    : { text: written, terminal: 1 };
}
