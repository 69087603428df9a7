import type { CodeMirrorV, Vim } from '@replit/codemirror-vim-core';
import type { messages } from '../../../locales/en/vim.ts';
import type { KeyModeHost } from '../key-mode.ts';
import type { Adapter } from './adapter.ts';
import type { Mappings } from './mappings.ts';
import type { Options } from './options.ts';
import type { PromptRequest } from './prompt.ts';

export type Texts = typeof messages;

/** The switches of `:syntax` and `:filetype`. */
export interface Features {
  syntax: boolean;
  plugin: boolean;
  indent: boolean;
}

/** A running vim, as its commands see it. */
export interface VimContext {
  readonly engine: Vim;
  readonly buffer: Adapter;
  /** The buffer, with the type that the engine asks for. */
  readonly cm: CodeMirrorV;
  readonly options: Options;
  readonly features: Features;
  readonly mappings: Mappings;
  readonly texts: Texts;
  /** Returns the frame, after it has been given the current text. */
  host(): KeyModeHost;
  say(message: string): void;
  ask(request: PromptRequest): void;
  /** Stops the running macro or mapping. */
  fail(error?: unknown): undefined;
  /** Wraps a command, so that its error is shown. The engine would reset itself on one. */
  guard<Result>(run: () => Result): Result | undefined;
  /** Holds the following commands until a file operation has ended. */
  waitFor(operation: Promise<void>): void;
  /** Runs steps in order, until one fails. */
  runSteps(steps: Iterable<() => void>): void;
  feed(keys: readonly string[], usesMappings: boolean): void;
  /** Runs keys as `:normal` does: a failure ends only them, and so does an open insert. */
  runNormal(keys: readonly string[], usesMappings: boolean): void;
  runEx(line: string): void;
  /** Runs every line of a vimrc, and names those that have no effect in one note. */
  runScript(lines: readonly string[], name: string): void;
}
