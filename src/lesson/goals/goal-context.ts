/** The state against which a step's goals are evaluated. */
import type { ApiObject } from '../../api/object.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { EffortMeter } from '../progress/effort-meter.ts';
import type { PartCompiler } from './finding/frame.ts';
import type { RequestLog } from './requests.ts';
import type { LookUp } from './scope.ts';
import type { UsedCommands } from './used-commands.ts';

export interface GoalContext {
  readonly lookUp: LookUp;
  /** The objects of the default cluster. */
  readonly objectsOf: (kind: string) => Iterable<ApiObject>;
  /** The objects of all clusters. */
  readonly state: ClusterState;
  /** Undefined in a world with one cluster. */
  readonly defaultCluster: string | undefined;
  /** The lesson's names for objects. */
  readonly names: readonly string[];
  readonly parts: PartCompiler;
  /** Whether release 0.1.0 began the step. Its goals then compare values as that release did. */
  readonly isLegacy: boolean;
  readonly effort: EffortMeter;
  readonly commands: UsedCommands;
  /** Set only if the lesson depends on requests. */
  readonly calls: RequestLog | undefined;
}
