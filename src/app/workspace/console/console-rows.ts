/** Measures the rows that a console needs, beside the chart or in the window for the class. */

const minRows = 3;
/** More would leave too little room for the cluster view. */
const usualMaxRows = 8;

const prompt = /[\w.-]+@[\w.-]+\S*[$#] /;

/** Returns the number of rows that show the last command with its output. */
export function consoleRowsFor(transcript: string, maxRows = usualMaxRows): number {
  const lines = transcript.slice(-4_000).split('\n').slice(-maxRows);
  // The last line is the next prompt, or is still being printed.
  const command = lines.slice(0, -1).findLastIndex((line) => prompt.test(line));
  return Math.max(minRows, lines.length - Math.max(0, command));
}

/** Returns the rows of the last command and its output in a narrow console, without the next prompt. */
export function wrappedRowsFor(transcript: string, columns: number): number {
  const lines = transcript
    .slice(-4_000)
    .split('\n')
    .slice(-consoleRowsFor(transcript, Infinity), -1);
  return lines.reduce((sum, { length }) => sum + (Math.ceil(length / columns) || 1), 0);
}
