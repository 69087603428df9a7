/** The report on a user's request, from which the page draws its way through the server. */
import type { ApiObject } from '../../api/object.ts';
import type { Json } from '../../lib/json.ts';
import type { Certificate } from '../../lib/x509/certificate.ts';
import type { SendingProgram } from '../../host/net/sending-program.ts';

/** An admission plugin's call. It has no `after` if the plugin rejected the request. */
export interface AdmissionCall {
  readonly name: string;
  readonly before?: ApiObject;
  after?: ApiObject | true;
  /** The webhooks that changed the object, or the one that ended the request. */
  webhooks?: readonly string[];
}

/** The facts that are collected while a request is handled. */
export interface RequestProgress {
  /** The last stage that it has entered. */
  stage: 'impersonation' | 'authorization' | 'handler';
  readonly admission: AdmissionCall[];
  /** The uid of the binding that allowed it. For an access review: the action that it asks about. */
  allowedBy?: string | undefined;
}

/** A report is not hashed. `User` and `Attributes` are the server's types for the user and the action. */
export interface RequestReport<User, Attributes> {
  /** The cluster's own requests are reported only if admission refused them. */
  readonly type: 'api-report' | 'admission-refusal';
  readonly id: number;
  /** Undefined for a path that is no resource. */
  readonly kind: string | undefined;
  /** The request's body. */
  readonly sent: Json | undefined;
  /** The admission plugin that refused it. */
  readonly refusedBy: string | undefined;
  /** The id of the first request on the same connection. */
  readonly connection: number;
  readonly agent: string;
  /** Set if a user's program sends it. */
  readonly sentBy?: SendingProgram | undefined;
  readonly credential: 'certificate' | 'token' | undefined;
  /** The client's certificate, and the one of the server's CAs that signed it. */
  readonly certificate?:
    | { readonly holder: Certificate; readonly signer: Certificate | undefined }
    | undefined;
  /** The authenticated user, and the one for whom the request ran. They differ with impersonation. */
  readonly caller: User;
  readonly user: User;
  readonly attributes: Attributes;
  /** Undefined if authentication failed. */
  readonly progress: RequestProgress | undefined;
  /** The query of a request for a container's log. */
  readonly logOptions?: Readonly<Record<string, string | readonly string[]>> | undefined;
  readonly isDryRun: boolean;
  readonly warnings: readonly string[];
  readonly status: number;
  /** The body of a failure or of an access review. */
  readonly body: Json | undefined;
}

/** Matches the programs that users run, and the ServiceAccounts of their Pods. */
export const userAgents = /^(kubectl|curl|Wget|Mozilla)/;
export const userAccounts = /^system:serviceaccount:(?!kube-|local-path|ingress-nginx)/;
