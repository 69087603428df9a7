import type { Diagnosis } from '../diagnosis/diagnosis.ts';

export interface RequestPath {
  readonly at: number;
  /** `GET web/path`, `nc → 10.96.3.7:5432` or `DNS web`. */
  readonly title: string;
  readonly steps: readonly PathStep[];
  readonly result: RequestResult;
  /** The Pods that answered the client's recent requests to the same address. A failure has no name. */
  readonly tally: readonly { readonly name: string; readonly count: number }[];
}

export type RequestResult =
  /** `status` is an HTTP status line, the address for a DNS lookup, or empty. */
  | {
      readonly type: 'answered';
      readonly status: string;
      readonly isError: boolean;
      readonly by: string;
    }
  | {
      readonly type:
        | 'connected'
        | 'waiting'
        | 'refused'
        | 'unreachable'
        | 'unanswered'
        | 'unresolved';
    };

/** Something that happened to a request on one machine. */
export type PathStep = { readonly machine: string } & PathEvent;

export type PathEvent =
  /** A Pod, or the machine itself if `pod` is empty. */
  | {
      readonly type: 'client';
      readonly pod: string;
      readonly address: string;
      readonly program: string;
    }
  | { readonly type: 'server'; readonly pod: string; readonly address: string }
  | { readonly type: 'dns'; readonly server: string; readonly lookups: readonly DnsLookup[] }
  | ServiceStep
  | {
      readonly type: 'ingress';
      /** Absent for an Ingress. */
      readonly kind?: 'HTTPRoute';
      readonly name: string;
      readonly rule: string;
      readonly service: string;
    }
  /** An address is rewritten by a rule that belongs to no Service. */
  | { readonly type: 'destination' | 'source'; readonly from: string; readonly to: string }
  /** The request leaves the machine. */
  | { readonly type: 'link'; readonly by: 'network' | 'internet' | 'overlay' | 'port-forward' }
  | ({ readonly type: 'problem' } & PathProblem);

export interface DnsLookup {
  readonly name: string;
  /** The records' data, a code such as `NXDOMAIN`, or empty while there is no answer. */
  readonly answer: string;
  readonly isFound: boolean;
}

export interface ServiceStep {
  readonly type: 'service';
  readonly name: string;
  /** How it was called. An ingress controller uses only its `endpoints`. */
  readonly by: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'endpoints';
  readonly address: string;
  readonly endpoints: readonly ServiceEndpoint[];
  /** The number of endpoints that are left out. */
  readonly more: number;
}

export interface ServiceEndpoint {
  /** The Pod's name, or else the address. */
  readonly name: string;
  readonly isReady: boolean;
  readonly isChosen: boolean;
}

/** Why a request went no further. */
export interface PathProblem {
  /** The cause that its packets and the objects of that time show. */
  readonly recorded: Diagnosis;
  /** The fault behind that, for as long as it lasts. */
  readonly diagnosis?: Diagnosis | undefined;
  /** Whether the request arrived, and its reply was dropped. */
  readonly isReply?: boolean | undefined;
}
