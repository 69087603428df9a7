/** The facts about the editor's text that the guide's message needs. */
export interface EditorProblem {
  readonly line: number;
  readonly text: string;
  readonly go: () => void;
  /** Undefined if the error has no certain fix. */
  readonly fix: (() => void) | undefined;
}

class EditorState {
  /** The first error, while the guide shows it in place of the editor. */
  problem = $state.raw<EditorProblem>();
  /** The file that the editor has open. */
  path = $state<string>();
  /** The file's path, while it has changes that are not saved. */
  draft = $state<string>();
}

export const editorState = new EditorState();
