/** Checks that a lesson aims only power faults at hollow nodes and zones. */
import { explainRefusedFault, isHollowTarget } from '../../host/fleet/fleet.ts';
import { worldByName } from '../../world/index.ts';
import type { LessonSource, Problems, SourceLocation } from '../read/index.ts';

/** Returns the words of every fault in a lesson's setups, steps and solutions. */
export function faultsOf({ lesson, proofs }: Pick<LessonSource, 'lesson' | 'proofs'>): string[] {
  const actions = [
    ...(lesson.setup.run ?? []),
    ...lesson.steps.flatMap(({ setup, faults = [] }) => [...(setup?.run ?? []), ...faults]),
    ...Object.values(proofs.solutions).flatMap((steps) => Object.values(steps).flat()),
  ];
  return actions.flatMap((action) => ('fault' in action ? action.fault : []));
}

export function checkHollowFaults(
  source: Pick<LessonSource, 'lesson' | 'places' | 'proofs'>,
  problems: Problems,
): void {
  const { lesson, places } = source;
  const fleet = worldByName(lesson.world.name)?.fleet;
  if (fleet === undefined) return;
  for (const words of faultsOf(source)) {
    const [fault = '', target = ''] = words.split(' ');
    if (!/^(power|kill)-/.test(fault) && isHollowTarget(fleet, target))
      problems.add(
        places.get('world') as SourceLocation,
        explainRefusedFault(fleet, fault, target),
      );
  }
}
