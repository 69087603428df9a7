/** Asks the editor to show a file. It waits until the editor has loaded. */
export interface EditorRequest {
  /** Without it, the editor keeps the file that it has. */
  readonly path?: string;
  /** Becomes the file's draft. */
  readonly text?: string;
  /** The editor scrolls to the lines that have these terms. */
  readonly terms?: readonly string[] | undefined;
  readonly takesFocus?: boolean;
  /** Only chooses the file, for when the editor is next shown. */
  readonly staysHidden?: boolean;
}
