import { ParseError } from '../parse-error.ts';

/** An error in a YAML text, with go-yaml's message. */
export class YamlError extends ParseError {}

/** A position in the text. */
export interface Mark {
  readonly at: number;
  readonly line: number;
  readonly column: number;
}

/** go-yaml omits the first line's number, because it treats 0 as unknown. */
const errorAtLine = (line: number, problem: string): YamlError =>
  new YamlError(`yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`);

/** Returns a scanner error. Its line is counted from 1. */
export const scannerError = ({ line }: Mark, problem: string): YamlError =>
  errorAtLine(line === 0 ? 0 : line + 1, problem);

/** Returns a parser error. go-yaml counts these lines from 0, or reports where the node started. */
export const parserError = (mark: Mark, problem: string, began?: Mark): YamlError =>
  errorAtLine(mark.line === 0 ? (began?.line ?? 0) : mark.line, problem);
