/** What history tells of the browser on the learner's machine: a visit, step by step. */
import type { TraceEntry } from '../../kernel/index.ts';

/** Why a page did not come, in Chromium's own words (net/base/net_error_list.h). */
export type PageProblem =
  | 'ERR_ADDRESS_UNREACHABLE'
  | 'ERR_CERT_AUTHORITY_INVALID'
  | 'ERR_CONNECTION_REFUSED'
  | 'ERR_CONNECTION_RESET'
  | 'ERR_CONNECTION_TIMED_OUT'
  | 'ERR_EMPTY_RESPONSE'
  | 'ERR_INVALID_HTTP_RESPONSE'
  | 'ERR_INVALID_URL'
  | 'ERR_NAME_NOT_RESOLVED'
  | 'ERR_SSL_PROTOCOL_ERROR'
  | 'ERR_TOO_MANY_REDIRECTS'
  | 'ERR_UNKNOWN_URL_SCHEME';

/** Something that a server sent. */
export interface Received {
  readonly url: string;
  readonly status: number;
  readonly reason: string;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** A stylesheet or an image of a page. */
export interface Part {
  readonly kind: 'style' | 'image';
  /** As the page names it. */
  readonly reference: string;
  /** Its media type. */
  readonly type: string;
  readonly body: string;
}

export type VisitRecord =
  | {
      readonly type: 'visit';
      readonly state: 'begun';
      readonly url: string;
      /** Through the pages that were seen: not a new one. */
      readonly way?: 'back' | 'forward';
    }
  /** The page is asked for: by whom, so that the packet can be followed, and how it is noted. */
  | {
      readonly type: 'visit';
      readonly state: 'asked';
      readonly url: string;
      readonly from: string;
      readonly note: string;
    }
  /** The page is here; its parts are still to come. */
  | { readonly type: 'visit'; readonly state: 'answered'; readonly url: string }
  | {
      readonly type: 'visit';
      readonly state: 'loaded';
      readonly url: string;
      readonly status: number;
      readonly bytes: number;
      readonly page: Received;
      readonly parts: readonly Part[];
    }
  | {
      readonly type: 'visit';
      readonly state: 'failed';
      readonly url: string;
      readonly problem: PageProblem;
    };

/** An entry's record, when it is of a visit. */
export const visitOf = ({ record }: TraceEntry): VisitRecord | undefined =>
  record.type === 'visit' ? (record as unknown as VisitRecord) : undefined;
