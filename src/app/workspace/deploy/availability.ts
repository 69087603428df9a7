import { can } from '../../route/capabilities.ts';
import { guide, offersAids } from '../guide.ts';

/** Whether the page offers to deploy the user's files. Lessons and exams do not. */
export const offersDeployment = (): boolean =>
  can.interact && offersAids.current && guide.current.task === undefined;
