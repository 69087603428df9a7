/** Checks that a lesson aims only power faults at hollow nodes and zones. */
import { explainRefusedFault, isHollowTarget } from '../../host/fleet/fleet.ts';
import { worldByName } from '../../world/index.ts';
import type { LessonSource, Problems, SourceLocation } from '../read/index.ts';

export function checkHollowFaults(
  { lesson, places, proofs }: Pick<LessonSource, 'lesson' | 'places' | 'proofs'>,
  problems: Problems,
): void {
  const fleet = worldByName(lesson.world.name)?.fleet;
  if (fleet === undefined) return;
  const actions = [
    ...(lesson.setup.run ?? []),
    ...lesson.steps.flatMap(({ setup, faults = [] }) => [...(setup?.run ?? []), ...faults]),
    ...Object.values(proofs.solutions).flatMap((steps) => Object.values(steps).flat()),
  ];
  for (const action of actions) {
    const [fault = '', target = ''] = 'fault' in action ? action.fault.split(' ') : [];
    if (!/^(power|kill)-/.test(fault) && isHollowTarget(fleet, target))
      problems.add(
        places.get('world') as SourceLocation,
        explainRefusedFault(fleet, fault, target),
      );
  }
}
