/** The data of a program's first event. src/node-api imports these types. */

export interface CommandLine {
  action: 'run' | 'print' | 'check' | 'repl' | 'version' | 'help';
  /** The code, if it does not come from the file that `args` starts with. */
  source?: { readonly name: string; readonly text: string };
  inputType?: string;
  hidesWarnings?: boolean;
  readonly args: string[];
  readonly execArgv: string[];
  /** The modules to load first. */
  readonly requires: string[];
  readonly imports: string[];
  /** The contents of the files of `--env-file`. */
  readonly envFiles: string[];
}

export interface ProcessStart {
  readonly command: CommandLine;
  readonly version: string;
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly pid: number;
  readonly ppid: number;
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  /** Whether standard input and standard output are a terminal. */
  readonly terminals: readonly [boolean, boolean];
  readonly columns: number;
  readonly seed: readonly [number, number, number];
}
