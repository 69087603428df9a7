/** The output of the `help` builtin. */

/** Short enough to fit an eight-line console, together with the command and the next prompt. */
const SUMMARY = `This is a bash shell. Some commands to try:
  kubectl get nodes   list the cluster's nodes
  kubectl --help      list kubectl's commands
  ls                  list your files
  help builtins       list the shell's own commands
Tab completes a command. Ctrl+C stops it.
`;

const COLUMNS = 6;
const COLUMN_WIDTH = 11;

/** Returns the summary, the list of builtins for the topic `builtins`, or where else to look. */
export function helpText(topic: string | undefined, builtins: readonly string[]): string {
  if (topic === undefined) return SUMMARY;
  if (topic !== 'builtins') {
    return builtins.includes(topic)
      ? `${topic} is a shell builtin. For its help, run: man ${topic}\n`
      : `There is no help topic "${topic}". If it is a command, try: ${topic} --help\n`;
  }
  const names = builtins.toSorted().map((name) => name.padEnd(COLUMN_WIDTH));
  let text =
    'GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n' +
    'These shell commands are defined internally.\n\n';
  for (let first = 0; first < names.length; first += COLUMNS) {
    const row = names.slice(first, first + COLUMNS).join('');
    text += ` ${row.trimEnd()}\n`;
  }
  return text;
}
