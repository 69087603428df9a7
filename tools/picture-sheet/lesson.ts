/** `npm run pictures -- FOLDER ID[/STEP]…` plays lessons, and draws each step's picture before and after its action. */
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { checkSubjects } from '../../src/cli/lesson/subjects/check-subjects.ts';
import { playPictures } from '../../src/cli/lesson/subjects/play-pictures.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { type SheetRow, writeSheets } from './sheet.ts';

async function picturesOf(id: string, only: string | undefined): Promise<SheetRow[]> {
  const { value: source, problems } = readLesson(readerOf('lessons'), id);
  if (source === undefined) throw new Error(JSON.stringify(problems, undefined, 2));
  const played = await playPictures(source, only);
  for (const { cause } of checkSubjects(source, played, { isOwn: false, isPartial: true }).problems)
    console.log(`G19 ${cause}`);
  const times =
    only === undefined ? (['before', 'after'] as const) : (['before', 'during', 'after'] as const);
  return played.flatMap((each) =>
    times.map((time) => ({ name: `${each.step.id} ${time}`, picture: each[time] })),
  );
}

const [folder, ...targets] = process.argv.slice(2);
if (targets.length === 0) throw new Error('usage: npm run pictures -- FOLDER ID[/STEP]…');
for (const target of targets) {
  const [id = '', step] = target.split('/');
  await writeSheets(await picturesOf(id, step), `${folder}/${target.replace('/', '-')}`);
}
