/** Checks that only a demo or a sandbox holds components. Any other lesson would ignore the action. */
import { allowsHolds, isHoldVerb } from '../../lib/holds.ts';
import type { LessonSource, Problems, SourceLocation } from '../read/index.ts';
import { faultsOf } from './hollow-faults.ts';

export function checkHolds(
  source: Pick<LessonSource, 'lesson' | 'places' | 'proofs'>,
  problems: Problems,
): void {
  if (allowsHolds(source.lesson)) return;
  for (const words of faultsOf(source).filter((each) => isHoldVerb(each.split(' ')[0])))
    problems.add(
      source.places.get('world') as SourceLocation,
      `"${words}" needs "kind: demo" or "kind: sandbox"`,
    );
}
