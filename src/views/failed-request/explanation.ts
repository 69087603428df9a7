/** The path and the cause of a visitor's failed request, as the page receives them. */
import type { VisitorProblem } from '../../lib/traffic/visitors.ts';
import type { Diagnosis } from '../diagnosis/diagnosis.ts';

export interface RequestStop {
  readonly kind: 'Ingress' | 'Service' | 'Pod' | 'address';
  readonly name: string;
  readonly node?: string | undefined;
  /** The result that its caller got. */
  readonly status?: number | undefined;
  readonly problem?: VisitorProblem | undefined;
}

/** The values that each cause's text needs. A Pod's cause is about the last Pod of the path. */
export interface RequestCauses {
  targetMissing: { readonly kind: string; readonly name: string };
  noAddress: { readonly kind: string; readonly name: string };
  /** `lostAt` is an unreachable node that the query was sent to. */
  nameUnresolved: { readonly host: string; readonly lostAt?: string };
  noEndpoints: { readonly service: string };
  endpointsNotApplied: { readonly service: string; readonly isProxied: boolean };
  rulesOutdated: { readonly node: string; readonly service: string };
  nodeDown: { readonly node: string; readonly isOff: boolean; readonly isReady: boolean };
  entryDown: { readonly node: string; readonly isOff: boolean };
  /** `hasOthers` is whether the Service has ready endpoints besides this Pod. */
  terminating: { readonly isProxied: boolean; readonly hasOthers: boolean };
  podDeleted: { readonly isProxied: boolean };
  exitedOnSigterm: object;
  gracePeriodOver: object;
  containerDown: {
    readonly container: string;
    readonly reason: 'liveness' | 'memory' | 'stopped' | 'exit';
    readonly exitCode: number;
    /** Whether it ended while it had the request. */
    readonly wasServing: boolean;
  };
  notListening: { readonly seconds: number; readonly hasProbe: boolean };
  wrongPort: { readonly port: number; readonly open: string };
  noResponse: object;
  packetDropped: { readonly node: string; readonly reason: string };
  proxyResponse: { readonly status: number };
  notHttp: object;
  errorResponse: { readonly status: number; readonly text: string; readonly image: string };
}

export type RequestCause = {
  [Is in keyof RequestCauses]: { readonly is: Is } & RequestCauses[Is];
}[keyof RequestCauses];

/** Both fields are absent if nothing proves a cause. */
export interface RequestFinding {
  readonly cause?: RequestCause;
  /** The fault in the cluster that is behind it. */
  readonly diagnosis?: Diagnosis | undefined;
}

export interface RequestExplanation extends RequestFinding {
  /** From the visitor's target to the place where the request failed. */
  readonly stops: readonly RequestStop[];
}
