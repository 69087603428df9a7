/** The description of a picture, and the pages from which it is taken. */
import type { Page, ViewportSize } from '@playwright/test';
import { type LessonLanguage, lessonLanguages } from '../../src/lib/languages.ts';
import type { HeldPage } from './held-page.ts';

export interface Fixture {
  readonly held: HeldPage;
  readonly page: Page;
  /** The address of the served build. */
  readonly url: URL;
  /** Opens the page of another user, with storage of its own. */
  readonly addPage: () => Promise<HeldPage>;
  readonly onClose: (cleanUp: () => Promise<void>) => void;
}

export interface Picture {
  readonly name: string;
  /** The PNG or WebP file for each language. */
  readonly files: ReadonlyMap<LessonLanguage, string>;
  readonly viewport: ViewportSize;
  /** A selector: the picture is cropped to the box around its matches. By default, it shows the window. */
  readonly crop?: string;
  /** The file's width in pixels, if it is not the width on the page. */
  readonly width?: number;
  /** Consecutive pictures with the same function share a fixture, for which it is called once. */
  readonly setUp?: (fixture: Fixture) => Promise<void>;
  /** Brings the English page into the picture's state. Returns the window to show, if it is another. */
  readonly arrange: (fixture: Fixture) => Promise<Page | void>;
  /** Runs in each language, to enter a user's text or to place the pointer. */
  readonly beforeCapture?: (fixture: Fixture, language: LessonLanguage) => Promise<void>;
}

export const filesIn = (folder: string, name: string): Picture['files'] =>
  new Map(lessonLanguages.map((language) => [language, `${folder}/${language}/${name}.webp`]));
