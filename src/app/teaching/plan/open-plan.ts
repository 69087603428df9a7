import type { OwnPlan } from '../../../worker/for-plans.ts';
import { navigate } from '../../route/address.ts';
import { ownPlans } from './own-plans.ts';

/** Stores a plan among the teacher's own, and opens its editor. */
export function addAndEdit(own: OwnPlan): void {
  ownPlans.add(own);
  navigate(`#plans=${own.plan.id}`);
}
