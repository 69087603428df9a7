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

interface AudienceRoom {
  readonly columns: number;
  /** How many of the last commands to show. */
  readonly commands: number;
  /** The length of the line that is being typed. */
  readonly typed: number;
  /** The rows that the picture can do without. */
  readonly spare: number;
}

/** Returns the rows of the console in the class's window: whole commands with their output, as far as they fit. */
export function audienceRowsFor(
  transcript: string,
  { columns, commands, typed, spare }: AudienceRoom,
): number {
  const lines = transcript.slice(-4_000).split('\n');
  const rowsOf = (length: number): number => Math.ceil(length / columns) || 1;
  const limit = Math.max(minRows, Math.min(usualMaxRows, spare));
  let rows = rowsOf((lines.pop() ?? '').length + typed);
  let whole = rows;
  let found = 0;
  for (const line of lines.toReversed()) {
    if (found === commands) break;
    rows += rowsOf(line.length);
    if (rows > limit) return found === 0 ? limit : whole;
    if (!prompt.test(line)) continue;
    found += 1;
    whole = rows;
  }
  return found === 0 ? rows : whole;
}
