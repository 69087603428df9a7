/**
 * The interface of admission plugins. Upstream, the chain is in apiserver pkg/admission, and the
 * plugins that kubeadm's server runs are in plugin/pkg/admission of kubernetes.
 */
import type { ApiObject } from '../../../api/object.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Difference } from '../../../lib/kubernetes/differences.ts';
import type { RequestContext } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import type { WriteOptions } from '../write-options.ts';

export interface AdmissionAttributes {
  readonly context: RequestContext;
  readonly resource: Resource;
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE';
  /** The subresource that is written, or `''`. */
  readonly subresource?: string;
  /** Absent for deletions. */
  readonly object?: ApiObject;
  /** Absent for creations. */
  readonly previous?: ApiObject | undefined;
  readonly options?: WriteOptions | undefined;
}

/** An admission plugin. It rejects a request by throwing a StatusError. */
export interface AdmissionPlugin {
  /** The name used in `--disable-admission-plugins`. */
  readonly name: string;
  /** Whether the plugin runs only if `--enable-admission-plugins` names it. */
  readonly isOffByDefault?: boolean;
  /** The difference that added the plugin. */
  readonly since?: Difference;
  /** Whether `handles` also depends on the user or on the cluster's objects. */
  readonly isDynamic?: boolean;
  /**
   * Whether the plugin applies to a request, judging by its kind, operation and subresource. The
   * answer is remembered unless `isDynamic` is set.
   */
  readonly handles: (attributes: AdmissionAttributes) => boolean;
  /** The mutating phase. Returns the object, possibly changed. */
  readonly admit?: (attributes: AdmissionAttributes, object: ApiObject) => Coroutine<ApiObject>;
  readonly validate?: (attributes: AdmissionAttributes) => Coroutine;
}
