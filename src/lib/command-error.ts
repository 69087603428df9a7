/** The error that ends a command-line program with a message and an exit code. */

/** A failure. Its message is the complete text for standard error, and may be empty. */
export class CommandError extends Error {
  readonly code: number;
  /** Text for standard output, printed before the message. */
  readonly output: string;
  /** Whether the `error: ` prefix is kept inside an aggregate error. */
  readonly keepsPrefix: boolean;
  // oxlint-disable-next-line max-params -- all but the first have defaults
  constructor(message: string, code = 1, output = '', keepsPrefix = false) {
    super(message);
    this.code = code;
    this.output = output;
    this.keepsPrefix = keepsPrefix;
  }
}
