/** The console's history of one task, for the up arrow and Ctrl+R. */
import type { SessionFile } from '../../../worker/protocol.ts';

/** Returns the lines that were typed in a session, without empty and repeated ones. */
export const typedLines = (inputs: SessionFile['inputs']): string[] =>
  inputs
    .flatMap((entry) =>
      'input' in entry && entry.input.type === 'line' ? entry.input.text.split('\n') : [],
    )
    .filter((line) => line.trim() !== '')
    .filter((line, i, lines) => line !== lines[i - 1]);
