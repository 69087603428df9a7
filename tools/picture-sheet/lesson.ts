/** `npm run pictures -- FOLDER ID[/STEP]…` plays lessons, and draws each step's picture before and after its action. */
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { HelpedLearner } from '../../src/cli/lesson/messages/helped-learner.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { type SheetRow, writeSheets } from './sheet.ts';

async function picturesOf(id: string, only: string | undefined): Promise<SheetRow[]> {
  const { value: source, problems } = readLesson(readerOf('lessons'), id);
  if (source === undefined) throw new Error(JSON.stringify(problems, undefined, 2));
  const learner = new HelpedLearner(source);
  const [solution] = Object.values(source.proofs.solutions);
  const rows: SheetRow[] = [];
  learner.setUp();
  for (const { id: step } of source.lesson.steps) {
    const look = async (when: string): Promise<void> => {
      const view = (only ?? step) === step && (await queryPicture(learner.observed, {}));
      if (view) rows.push({ name: `${step} ${when}`, picture: view.picture });
    };
    learner.begin(step);
    learner.wait(2_000);
    await look('before');
    learner.act(solution?.[step] ?? []);
    if (only !== undefined) await look('during');
    learner.until(() => learner.isSolved, source.proofs.waits[step] ?? 0);
    learner.wait(3_000);
    await look('after');
    if (step === only) break;
  }
  return rows;
}

const [folder, ...targets] = process.argv.slice(2);
if (targets.length === 0) throw new Error('usage: npm run pictures -- FOLDER ID[/STEP]…');
for (const target of targets) {
  const [id = '', step] = target.split('/');
  await writeSheets(await picturesOf(id, step), `${folder}/${target.replace('/', '-')}`);
}
