/** The list of the built page's own files, which the build writes beside the page. */

export const pageFileList = 'page-files.json';

export interface PageFileList {
  /** The build's id, which the page contains too. */
  readonly id: string;
  /** In bytes, by path. */
  readonly sizes: Readonly<Record<string, number>>;
}
