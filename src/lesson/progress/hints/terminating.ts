/** Hides the objects that are being deleted from a hint's condition. */
import type { ApiObject } from '../../../api/object.ts';
import { isObject } from '../../../lib/json.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { kindOfVariable } from '../../goals/resources.ts';
import type { CompiledExpression, LookUp } from '../../goals/scope.ts';

/** Whether a condition asks about deletion, and so needs to see terminating objects. */
export const asksAboutDeletion = ({ expression }: CompiledExpression): boolean =>
  /deletionTimestamp|finalizers|Terminating/.test(expression);

export class TerminatingObjects {
  private readonly state: ClusterState;
  /** The uids of the objects that were terminating when the step began. The step may be about them. */
  private readonly atStart = new Set<string>();

  constructor(state: ClusterState) {
    this.state = state;
    for (const { metadata } of state.objects.values()) {
      if (metadata.deletionTimestamp !== undefined) this.atStart.add(metadata.uid);
    }
  }

  /** Returns the variables as they will be when these objects are gone. */
  hideFrom(lookUp: LookUp): LookUp {
    return (name) => {
      const value = lookUp(name);
      if (Array.isArray(value))
        return value.filter((item) => !this.has(name === 'containers' ? this.podOf(item) : item));
      if (kindOfVariable(name) !== undefined && isObject(value))
        return Object.fromEntries(Object.entries(value).filter(([, item]) => !this.has(item)));
      return this.has(value) ? null : value;
    };
  }

  private has(value: unknown): boolean {
    const metadata = (value as Partial<ApiObject> | null | undefined)?.metadata;
    return metadata?.deletionTimestamp !== undefined && !this.atStart.has(metadata.uid);
  }

  private podOf(container: unknown): ApiObject | undefined {
    const { pod, namespace } = container as { readonly pod: string; readonly namespace: string };
    return this.state.find('Pod', pod, namespace);
  }
}
