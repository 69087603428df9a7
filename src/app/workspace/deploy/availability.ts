import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { offersAids } from '../guide.ts';

/** Whether the page offers to deploy the user's files. Lessons and exams do not. */
export const offersDeployment = (): boolean =>
  can.interact && offersAids.current && lifecycle.lessonId === undefined;
