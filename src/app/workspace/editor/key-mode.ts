/** The interface between the frame around a file that a program has opened, and vim's or nano's keys. */
import type * as monaco from 'monaco-editor/editor';

/** A key press. `key` is as in `KeyboardEvent`: `a`, `A`, ` `, `Enter`, `Escape`, `ArrowUp`. */
export interface Key {
  readonly key: string;
  readonly ctrlKey?: boolean;
  readonly altKey?: boolean;
  readonly shiftKey?: boolean;
}

/** The file, as the program has opened it. */
export interface KeyModeFile {
  /** The name as it was typed. Undefined if the program was started without one. */
  readonly name: string | undefined;
  /** The file's text, with LF line breaks. The editor has another one if a draft was restored. */
  readonly text: string;
  /** The program's arguments, such as `+12`, `-c`, `set nu` and the file's name. */
  readonly args: readonly string[];
  /** The text of the user's ~/.vimrc or ~/.nanorc. */
  readonly rc: string | undefined;
  readonly isNew: boolean;
  readonly isReadable: boolean;
  readonly isWritable: boolean;
  /** Whether it was opened with `view`, `vim -R` or `nano -v`. */
  readonly isViewOnly: boolean;
  /** All file arguments, and the index of this one. */
  readonly names: readonly string[];
  readonly index: number;
}

/**
 * The frame, as a key mode sees it. While one of its promises is pending, the frame holds the
 * user's keys. It then passes them to `press`, or after `quit` to the terminal.
 */
export interface KeyModeHost {
  /**
   * An editor for this file alone, without suggestions, automatic brackets or indentation. For vim,
   * its text lacks the file's last line break, which `write` adds.
   */
  readonly editor: monaco.editor.IStandaloneCodeEditor;
  /** Empty elements above and below the text, in the terminal's font. */
  readonly title: HTMLElement;
  readonly status: HTMLElement;
  readonly file: KeyModeFile;
  /** Returns the editor's text as `write` would write it. */
  text(): string;
  /** Whether the text differs from what was last read from the file or written to it. */
  isModified(): boolean;
  /**
   * Writes the editor's text, or `text`, to the file, or to `path`. A file without a name takes the
   * first `path`, and so does any file with `renames`. Returns the error, such as `Permission denied`.
   */
  write(options?: {
    readonly path?: string;
    readonly text?: string;
    readonly renames?: boolean;
  }): Promise<string | undefined>;
  /** Reads a file. A relative path starts at the program's working directory. */
  read(path: string): Promise<{ readonly text?: string; readonly error?: string }>;
  /** Runs a shell command without a terminal, as for `:w !sudo tee FILE`, `:r !ls` and `:%!sort`. */
  run(
    command: string,
    input?: string,
  ): Promise<{ readonly output: string; readonly status: number }>;
  /** Discards unsaved text and opens a file, as for `:e!` and `:n`. The key mode is attached anew. */
  open(path: string): void;
  /** Discards unsaved text and ends the program. */
  quit(status?: number): void;
  /** Reports whether typed letters go into the text, for the frame's hint on the way out. */
  setInserting(isInserting: boolean): void;
}

export interface KeyMode {
  /**
   * Handles a key that is no event in the editor: one that was typed ahead or held, a button's, or
   * Ctrl+W for Ctrl+Alt+W. It also inserts text and types into prompts, at once.
   */
  press(key: Key): void;
  dispose(): void;
}

/** The export `attach` of vim/index.ts and nano/index.ts. */
export type AttachKeyMode = (host: KeyModeHost) => KeyMode;
