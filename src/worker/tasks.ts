/**
 * Work on files from strangers, which must not hold up the simulation. The page runs each task in a
 * worker of its own, and ends the worker if it takes too long.
 */
import { listActions } from '../lesson/assignment/actions.ts';
import { checkAssignment } from '../lesson/assignment/check.ts';
import { proposeGoals } from '../lesson/assignment/goals.ts';
import { openExam, openTasks } from '../lesson/exam/read/from-sources.ts';
import { openIncident } from '../lesson/incident/open-incident.ts';
import { carriedPack } from '../lesson/assignment/assignment-id.ts';
import { splitPack, unpack } from '../lesson/pack.ts';
import { parseSubmission } from '../lesson/plan/read-submission.ts';
import { createScormPackage } from '../lesson/scorm/package-files.ts';

export const tasks = {
  listActions,
  proposeGoals,
  checkAssignment,
  unpack,
  carriedPack,
  splitPack,
  openExam,
  openTasks,
  openIncident,
  parseSubmission,
  createScormPackage,
};

export type Tasks = typeof tasks;
