/** The errors of Go templates. */

/** A function's failure. The runner adds the position of the call. */
export class FunctionError extends Error {}

interface TemplateErrorOptions {
  /** The template's name and line, and for an execution error the column: `web/a.yaml:6:18`. */
  readonly location: string;
  /** For an execution error: the running template, and the expression that failed. */
  readonly executing?: { readonly name: string; readonly source: string };
  readonly cause?: Error | undefined;
}

/** An error in parsing or running a template. Its `message` has no position. */
export class TemplateError extends Error {
  readonly location: string;
  readonly executing: TemplateErrorOptions['executing'];

  constructor(message: string, { location, executing, cause }: TemplateErrorOptions) {
    super(message, { cause });
    this.location = location;
    this.executing = executing;
  }

  /** Go's complete message. */
  get text(): string {
    const { location, executing: at, message } = this;
    const where =
      at === undefined ? '' : `executing ${JSON.stringify(at.name)} at <${at.source}>: `;
    return `template: ${location}: ${where}${message}`;
  }
}
