import { ParseError } from '../parse-error.ts';

/** Says what is wrong with a text that is no YAML, in go-yaml's words. */
export class YamlProblem extends ParseError {}

/** Where something stands in a text. */
export interface Mark {
  readonly at: number;
  readonly line: number;
  readonly column: number;
}

/** go-yaml names no line when it is the first: it takes 0 for not known. */
const placed = (line: number, problem: string): YamlProblem =>
  new YamlProblem(`yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`);

/** Where characters make no token. Counted from 1. */
export const scanProblem = ({ line }: Mark, problem: string): YamlProblem =>
  placed(line === 0 ? 0 : line + 1, problem);

/** Where tokens make no node: go-yaml counts these lines from 0, or tells where the node began. */
export const parseProblem = (mark: Mark, problem: string, began?: Mark): YamlProblem =>
  placed(mark.line === 0 ? (began?.line ?? 0) : mark.line, problem);
