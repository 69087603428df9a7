import type { Pod, Service } from '../../api/types.gen.ts';
import type { VisitorCall, VisitorRequest } from '../../lib/traffic/visitors.ts';
import type { Examination } from '../diagnosis/examination.ts';

/** The call at which a request failed, with its objects as they were when the request ended. */
export interface FailedCall {
  readonly request: VisitorRequest;
  readonly call: VisitorCall;
  readonly service: Service | undefined;
  readonly pod: Pod | undefined;
  /** The Pod that made the call. Absent for the visitor's own. */
  readonly caller: Pod | undefined;
  /** Whether an Ingress controller made it, and so chose the Pod itself. */
  readonly isProxied: boolean;
  readonly examination: Examination;
}
