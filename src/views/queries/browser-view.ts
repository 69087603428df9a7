/** The page's view of the web browser on the laptop. */
import type { PageProblem, Subresource } from '../../programs/browser/record.ts';

export type { PageProblem } from '../../programs/browser/record.ts';

export interface BrowserView {
  /** The page being loaded. The previous page stays visible until there is a result. */
  readonly loading?: {
    readonly url: string;
    readonly since: number;
  };
  readonly page?: PageView;
  /** When a program, such as `minikube service`, last opened an address. */
  readonly openedAt?: number;
  /** The previous and the next address in the browser's history. */
  readonly back?: string;
  readonly forward?: string;
}

/** A page that loaded or failed to load. */
export interface PageView {
  readonly url: string;
  readonly at: number;
  readonly status?: number;
  readonly content?: PageContent;
  readonly parts?: readonly PartView[];
  readonly problem?: PageProblem;
  /** The machines and Pods that received the request, in order. The last one responded. */
  readonly by: readonly RequestHop[];
}

/** A response body, and how it is displayed. */
export interface PageContent {
  readonly form: 'html' | 'text' | 'image' | 'file' | 'too-large';
  /** Its media type. */
  readonly type: string;
  readonly bytes: number;
  /** The text, or a data URL for an image. Absent if it is not displayed. */
  readonly text?: string;
}

/** A stylesheet's text, or an image as a data URL. */
export type PartView = Pick<Subresource, 'kind' | 'reference'> & { readonly text: string };

/** A Pod, or a program on a machine, that received a request. */
export interface RequestHop {
  readonly machine: string;
  readonly pod?: { readonly uid: string; readonly namespace: string; readonly name: string };
}
