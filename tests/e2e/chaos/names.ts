/** Accessible names that match in both languages. */
import { messages as enApplication } from '../../../src/app/locales/en/application.ts';
import { messages as enLesson } from '../../../src/app/locales/en/lesson.ts';
import { messages as enCatalogue } from '../../../src/app/locales/en/catalogue.ts';
import { messages as enCloseUp } from '../../../src/app/locales/en/close-up.ts';
import { messages as enConsole } from '../../../src/app/locales/en/console.ts';
import { messages as enEditor } from '../../../src/app/locales/en/editor.ts';
import { messages as enExperiments } from '../../../src/app/locales/en/experiments.ts';
import { messages as enDeploy } from '../../../src/app/locales/en/deploy.ts';
import { messages as enFiles } from '../../../src/app/locales/en/home-files.ts';
import { messages as enHolds } from '../../../src/app/locales/en/holds.ts';
import { messages as enImageCard } from '../../../src/app/locales/en/image-card.ts';
import { messages as enLearnerPlan } from '../../../src/app/locales/en/learner-plan.ts';
import { messages as enMarks } from '../../../src/app/locales/en/marks.ts';
import { messages as enPlanEditor } from '../../../src/app/locales/en/plan-editor.ts';
import { messages as enNewCluster } from '../../../src/app/locales/en/new-cluster.ts';
import { messages as enPage } from '../../../src/app/locales/en/page.ts';
import { messages as enSharedFiles } from '../../../src/app/locales/en/shared-files.ts';
import { messages as enStarts } from '../../../src/app/locales/en/starting-points.ts';
import { messages as enTraffic } from '../../../src/app/locales/en/traffic.ts';
import { messages as enWhatIf } from '../../../src/app/locales/en/what-if.ts';
import { messages as zhApplication } from '../../../src/app/locales/zh/application.ts';
import { messages as zhLesson } from '../../../src/app/locales/zh/lesson.ts';
import { messages as zhCatalogue } from '../../../src/app/locales/zh/catalogue.ts';
import { messages as zhCloseUp } from '../../../src/app/locales/zh/close-up.ts';
import { messages as zhConsole } from '../../../src/app/locales/zh/console.ts';
import { messages as zhEditor } from '../../../src/app/locales/zh/editor.ts';
import { messages as zhExperiments } from '../../../src/app/locales/zh/experiments.ts';
import { messages as zhDeploy } from '../../../src/app/locales/zh/deploy.ts';
import { messages as zhFiles } from '../../../src/app/locales/zh/home-files.ts';
import { messages as zhHolds } from '../../../src/app/locales/zh/holds.ts';
import { messages as zhImageCard } from '../../../src/app/locales/zh/image-card.ts';
import { messages as zhLearnerPlan } from '../../../src/app/locales/zh/learner-plan.ts';
import { messages as zhMarks } from '../../../src/app/locales/zh/marks.ts';
import { messages as zhPlanEditor } from '../../../src/app/locales/zh/plan-editor.ts';
import { messages as zhNewCluster } from '../../../src/app/locales/zh/new-cluster.ts';
import { messages as zhPage } from '../../../src/app/locales/zh/page.ts';
import { messages as zhSharedFiles } from '../../../src/app/locales/zh/shared-files.ts';
import { messages as zhStarts } from '../../../src/app/locales/zh/starting-points.ts';
import { messages as zhTraffic } from '../../../src/app/locales/zh/traffic.ts';
import { messages as zhWhatIf } from '../../../src/app/locales/zh/what-if.ts';

type NameOf<Messages> = (select: (messages: Messages) => string) => RegExp;

/** In a selected text, `*` stands for anything. */
function namesIn<Messages>(...languages: Messages[]): NameOf<Messages> {
  return (select) => {
    const texts = languages.map((each) => select(each).replaceAll(/[$()+.?[\\\]^{|}]/g, '\\$&'));
    return new RegExp(`^\\s*(${texts.join('|').replaceAll('*', '.*')})\\s*$`);
  };
}

export const names = {
  application: namesIn(enApplication, zhApplication),
  catalogue: namesIn(enCatalogue, zhCatalogue),
  closeUp: namesIn(enCloseUp, zhCloseUp),
  console: namesIn(enConsole, zhConsole),
  editor: namesIn(enEditor, zhEditor),
  experiments: namesIn(enExperiments, zhExperiments),
  deploy: namesIn(enDeploy, zhDeploy),
  files: namesIn(enFiles, zhFiles),
  holds: namesIn(enHolds, zhHolds),
  imageCard: namesIn(enImageCard, zhImageCard),
  learnerPlan: namesIn(enLearnerPlan, zhLearnerPlan),
  sharedFiles: namesIn(enSharedFiles, zhSharedFiles),
  lesson: namesIn(enLesson, zhLesson),
  marks: namesIn(enMarks, zhMarks),
  newCluster: namesIn(enNewCluster, zhNewCluster),
  page: namesIn(enPage, zhPage),
  planEditor: namesIn(enPlanEditor, zhPlanEditor),
  starts: namesIn(enStarts, zhStarts),
  traffic: namesIn(enTraffic, zhTraffic),
  whatIf: namesIn(enWhatIf, zhWhatIf),
};
