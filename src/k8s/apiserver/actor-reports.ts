/** The reports on what users' programs and webhooks do. They are not hashed. */
import type { ApiObject } from '../../api/object.ts';
import type { SendingProgram } from '../../host/net/sending-program.ts';
import type { WatchEvent } from '../client/wire.ts';

export type WebhookReport = {
  readonly type: 'webhook';
  /** The id of the request. */
  readonly id: number;
  readonly name: string;
  /** A call that fails is `ignored` if the failurePolicy says so. */
  readonly outcome: 'changed' | 'refused' | 'failed' | 'ignored';
  readonly object: ApiObject;
  readonly message: string;
};

/** Every call of a webhook, also one that changes nothing or belongs to a dry run. */
export type WebhookCallReport = {
  readonly type: 'webhook-call';
  /** The id of the request. */
  readonly id: number;
  readonly name: string;
  readonly outcome: 'allowed' | 'refused' | 'failed' | 'ignored';
};

export type ActorReport =
  | WebhookReport
  | WebhookCallReport
  | {
      readonly type: 'program-request';
      readonly id: number;
      readonly sentBy: SendingProgram;
      readonly fieldSelector: string;
    }
  | { readonly type: 'program-event'; readonly sentBy: SendingProgram; readonly event: WatchEvent };
