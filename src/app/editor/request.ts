/** Asks the editor to show a file. Each new object is a new request. */
export interface EditorRequest {
  /** Without it, the editor keeps the file that it has. */
  readonly path?: string;
  /** Becomes the file's draft. */
  readonly text?: string;
  readonly takesFocus?: boolean;
}
