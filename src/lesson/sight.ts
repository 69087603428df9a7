/** What the goals of a step look at. */
import type { ApiObject } from '../api/object.ts';
import type { Effort } from './effort.ts';
import type { Requests } from './requests.ts';
import type { LookUp } from './scope.ts';
import type { UsedCommands } from './used-commands.ts';

export interface Sight {
  readonly lookUp: LookUp;
  readonly objectsOf: (kind: string) => Iterable<ApiObject>;
  /** The lesson's own names for objects. */
  readonly names: readonly string[];
  readonly effort: Effort;
  readonly commands: UsedCommands;
  /** Only when the lesson is about them. */
  readonly calls: Requests | undefined;
}
