/** The shell's abstract syntax tree. */

/** A word before expansion: `"$HOME"/*.yaml` is three parts. */
export type Word = readonly Part[];

export type Part =
  | { readonly type: 'text'; readonly text: string; readonly isQuoted: boolean }
  | {
      readonly type: 'parameter';
      readonly name: string;
      /** `:-`, `-`, `:=`, `=`, `:+`, `+`, `:?`, `?`, `#`, `##`, `%`, `%%`, `length`, `/`, `//`, `!`. */
      readonly operator?: string;
      readonly argument?: Word;
      /** An array subscript: `0`, `$i`, `@`. */
      readonly index?: Word;
      readonly isQuoted: boolean;
    }
  | {
      readonly type: 'substitution';
      readonly script: Script;
      readonly isQuoted: boolean;
      /** Process substitution, `<(…)`: the word is the path of a file with the script's output. */
      readonly isFile?: boolean;
      /** `>(…)`: the script reads what is written to that file. */
      readonly isWritten?: boolean;
    }
  | { readonly type: 'arithmetic'; readonly text: Word; readonly isQuoted: boolean };

export interface Redirection {
  /** The descriptor that is redirected; 1 for `>`, 0 for `<`. */
  readonly fd: number;
  /** `{name}>`: the variable that receives the allocated descriptor. */
  readonly variable?: string;
  readonly operator: '<' | '<>' | '>' | '>|' | '>>' | '>&' | '<&' | '&>' | '&>>' | '<<' | '<<<';
  /** A file, a descriptor's number, or the text of a here-document. */
  readonly target: Word;
}

export interface Assignment {
  readonly name: string;
  /** `name[1]=…`: one element of an array. */
  readonly index?: Word;
  /** `name+=…`. */
  readonly isAppend?: boolean;
  readonly value: Word;
  /** `name=(a b c)`, `name=([x]=a)`: an array. */
  readonly elements?: readonly { readonly index?: Word; readonly value: Word }[];
}

export type Command =
  | {
      readonly type: 'simple';
      /** The line number in the script, from 1. */
      readonly line: number;
      readonly assignments: readonly Assignment[];
      readonly words: readonly Word[];
      /**
       * The assignments of a declaration command such as `local`. They are not split into fields.
       */
      readonly declared?: readonly Assignment[];
      readonly redirections: readonly Redirection[];
    }
  /** `((…))`: succeeds unless the result is 0. */
  | {
      readonly type: 'arithmetic';
      readonly text: Word;
      readonly redirections: readonly Redirection[];
    }
  /** `[[ … ]]`. */
  | {
      readonly type: 'condition';
      readonly items: readonly (Word | string)[];
      readonly redirections: readonly Redirection[];
    }
  /** `for ((first; test; next))`. */
  | {
      readonly type: 'count';
      readonly first: Word;
      readonly test: Word;
      readonly next: Word;
      readonly body: Script;
      readonly redirections: readonly Redirection[];
    }
  | { readonly type: 'group'; readonly body: Script; readonly redirections: readonly Redirection[] }
  | {
      readonly type: 'subshell';
      readonly body: Script;
      readonly redirections: readonly Redirection[];
    }
  | {
      readonly type: 'if';
      readonly branches: readonly { readonly test: Script; readonly body: Script }[];
      readonly otherwise: Script | undefined;
      readonly redirections: readonly Redirection[];
    }
  | {
      readonly type: 'loop';
      readonly until: boolean;
      readonly test: Script;
      readonly body: Script;
      readonly redirections: readonly Redirection[];
    }
  | {
      readonly type: 'for';
      readonly name: string;
      readonly words: readonly Word[] | undefined;
      /** True for `select`, which repeatedly asks the user to choose a word. */
      readonly isMenu?: boolean;
      readonly body: Script;
      readonly redirections: readonly Redirection[];
    }
  | {
      readonly type: 'case';
      readonly word: Word;
      readonly clauses: readonly Clause[];
      readonly redirections: readonly Redirection[];
    }
  | FunctionDefinition;

export interface FunctionDefinition {
  readonly type: 'function';
  readonly name: string;
  readonly body: Command;
  /** The definition's source text. */
  readonly text: string;
}

/** Whether an assignment has a command substitution, whose status becomes the command's. */
export const hasSubstitution = (command: Command & { type: 'simple' }): boolean =>
  command.assignments.some(({ value }) => value.some(({ type }) => type === 'substitution'));

/** A clause of a `case` command. */
export interface Clause {
  readonly patterns: readonly Word[];
  readonly body: Script;
  /** `;;` ends the `case`, `;&` falls through to the next body, `;;&` tests the next patterns. */
  readonly end: string;
}

export interface Pipeline {
  /** Whether the pipeline is prefixed with `time`. */
  readonly isTimed?: boolean;
  readonly isNegated: boolean;
  readonly commands: readonly Command[];
}

/** Whether the pipeline is a single compound command, inside which `set -e` was already applied. */
export const isSingleCompound = (commands: readonly Command[]): boolean =>
  commands.length === 1 && /^(group|if|loop|for|count|case)$/.test(commands[0]?.type ?? '');

/** An AND-OR list: pipelines joined by `&&` and `||`. */
export interface AndOr {
  readonly first: Pipeline;
  readonly rest: readonly { readonly operator: '&&' | '||'; readonly pipeline: Pipeline }[];
  readonly isBackground: boolean;
  /** The source text, for a background job. */
  readonly text?: string;
  /** The end offset in the script's text. */
  readonly to?: number;
}

export type Script = readonly AndOr[];

/** A syntax error. `isIncomplete` means that more lines could complete the command (prompt `>`). */
export class ShellSyntaxError extends Error {
  readonly isIncomplete: boolean;
  /** The line number of the error. */
  line = 1;

  constructor(message: string, isIncomplete = false) {
    super(message);
    this.isIncomplete = isIncomplete;
  }
}
