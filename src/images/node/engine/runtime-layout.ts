/** The fields of QuickJS's `JSRuntime` for which the pinned build exports no functions. */
import type { EngineInstance, Pointer } from './instance.ts';

/** Offsets in bytes. */
export const runtimeFields = {
  allocationSize: 16,
  usedBytes: 24,
  classes: 76,
  stackLimit: 136,
  rejectionTracker: 180,
} as const;

const classBytes = 24;
const markFunctionOffset = 12;

/**
 * The ids of the classes that refer to the variables of a running or waiting function. The collector of QuickJS-ng 0.12
 * can free such a variable while it is in use, so it must not look into them. Upstream knows the case of `arguments`
 * as issue 1400 of github.com/quickjs-ng/quickjs, and a similar one of waiting functions as 1570. Check both at an update.
 *
 * Simplified (Node.js): A function that waits forever may keep its variables in memory.
 */
const frameClasses = {
  mappedArguments: 9,
  generator: 49,
  resumeFunction: 55,
  failFunction: 56,
  asyncGenerator: 59,
} as const;

/** Call it after the context has added its classes. */
export function adjustRuntime({ view, exports }: EngineInstance, runtime: Pointer): void {
  for (const field of ['allocationSize', 'rejectionTracker'] as const)
    view.setUint32(runtime + runtimeFields[field], exports[field].value, true);
  const classes = view.getUint32(runtime + runtimeFields.classes, true);
  for (const id of Object.values(frameClasses))
    view.setUint32(classes + id * classBytes + markFunctionOffset, 0, true);
}
