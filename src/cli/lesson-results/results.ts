/** `kubarium lesson results`: prints the verified marks of the files that learners handed in. */
import { writeFile } from 'node:fs/promises';
import { gradebookCsv } from '../../lesson/gradebook/table-csv.ts';
import { buildTable, type Table } from '../../lesson/gradebook/table.ts';
import type { WorkEntry } from '../../lesson/gradebook/work-entries.ts';
import { isTeachersFile } from '../../lesson/gradebook/hand-in.ts';
import { moduleOf } from '../../lesson/page-parts.ts';
import type { CoursePlan } from '../../lesson/plan/plan.ts';
import { needsAttention } from '../../lesson/results/comparison.ts';
import { comparisonNote, oneLine, sanitize, setGroupsOf } from '../../lesson/results/result-row.ts';
import { strugglesOf } from '../../lesson/struggle/struggle.ts';
import { marksCsv } from '../../lesson/results/marks-csv.ts';
import { struggleCsv } from '../../lesson/struggle/struggle-csv.ts';
import { ClassFileSearch, maxClassFiles } from '../../lib/import/class-files.ts';
import type { NameDecoder } from '../../lib/import/zip.ts';
import { localDayOf } from '../../worker/sessions/local-day.ts';
import { createMarker, type Marker } from '../../worker/sessions/marker.ts';
import { UsageError } from '../command.ts';
import { descriptions } from '../descriptions.ts';
import { describeSystemError } from '../files.ts';
import { ClassWork } from './class-work.ts';
import { contentOf, findClassFiles } from './find-files.ts';
import { Subjects } from './subjects.ts';
import { formatGradebook, rowFormatter, tableCells, tableHeader } from './table.ts';

export interface ResultsOptions {
  /** The folders in which lessons are looked up, in order. */
  readonly folders: readonly string[];
  readonly decodeName: NameDecoder;
  /** The CSV file with a row for each result. With `-`, it is printed instead of the tables. */
  readonly csv?: string | undefined;
  /** The CSV file for the table of learners by tasks. */
  readonly gradebook?: string | undefined;
  /** The CSV file for the counts of each step. */
  readonly struggles?: string | undefined;
  readonly marker?: Marker;
}

/**
 * Prints one row for each result, as soon as it is verified, and then each plan's table. Returns 1 if
 * a hand-in cannot be marked, or has steps or points that this release does not confirm.
 */
export async function printResults(
  paths: readonly string[],
  {
    folders,
    decodeName,
    csv,
    gradebook,
    struggles,
    marker = createMarker(descriptions),
  }: ResultsOptions,
): Promise<number> {
  const subjects = new Subjects(folders);
  const work = readClass(paths, new ClassFileSearch(decodeName), marker, subjects);
  const plan = choosePlan(work, subjects);
  const print = (text: string): void => void (csv === '-' || process.stdout.write(text));

  const claims = work.pieces.map((piece) => work.entryOf(piece).row);
  const sets = setGroupsOf(claims);
  const format = rowFormatter([tableHeader, ...claims.map((claim) => tableCells(claim, sets))]);
  print(format(tableHeader));
  const entries = work.pieces.map((piece) => {
    const entry = work.verify(piece);
    print(format(tableCells(entry.row, sets)));
    return entry;
  });
  const table = (): Table =>
    buildTable({
      ...{ plan, roster: work.roster, files: entries },
      titleOf: (id) =>
        entries.find(({ row }) => row.lesson === id)?.row.title ??
        subjects.titleOf(id) ??
        sanitize(id),
      ...{ dayOf: localDayOf, today: localDayOf(Date.now()) },
    });
  if (plan !== undefined) print(`\n${formatGradebook(table())}`);

  const summary = sets.summary();
  if (summary !== undefined) console.error(summary);
  for (const problem of entries.flatMap(problemsOf)) console.error(problem);
  if (csv !== undefined) await writeCsv(csv, marksCsv(entries.map(({ row }) => row)));
  if (gradebook !== undefined) await writeCsv(gradebook, gradebookCsv(table()));
  if (struggles !== undefined) {
    const works = entries.map(({ id, row }) => {
      const source = subjects.lesson(row.lesson ?? '');
      return { row, module: source && moduleOf(source), learner: work.roster.owners.get(id) };
    });
    await writeCsv(struggles, struggleCsv(strugglesOf(works, plan)));
  }
  // A folder may also have the teacher's notes, or the CSV file of the last run.
  const handedIn = entries.filter(({ problem }) => problem?.is !== 'notResult');
  if (handedIn.length === 0) console.error('no results were found');
  return handedIn.length === 0 || handedIn.flatMap(problemsOf).length > 0 ? 1 : 0;
}

function readClass(
  paths: readonly string[],
  search: ClassFileSearch,
  marker: Marker,
  subjects: Subjects,
): ClassWork {
  const files = findClassFiles(paths, search);
  if (search.isCut)
    throw new UsageError(`there are more than ${maxClassFiles} files: give fewer folders`, 1);
  if (search.leftOut.size > 0)
    console.error(
      `left out as files of the system or the platform: ${[...search.leftOut].join(', ')}`,
    );
  const packs = files.filter((file) => file.kind === 'pack' && isTeachersFile(file));
  for (const pack of packs) subjects.addPack(pack.path, contentOf(pack));
  for (const [id, { file }] of subjects.packed)
    console.error(`found the lesson ${id} in ${oneLine(file)}`);
  return new ClassWork(
    files.filter((file) => !packs.includes(file)),
    marker,
    subjects,
  );
}

/** Returns the given plan. Of several, it is the one that most submissions name. */
function choosePlan({ files }: ClassWork, { plans }: Subjects): CoursePlan | undefined {
  const count = ({ id }: CoursePlan): number => files.filter(({ plan }) => plan?.id === id).length;
  const [chosen] = [...plans.values()].toSorted((a, b) => count(b) - count(a));
  const named = files.find(({ plan }) => plan)?.plan;
  if (chosen)
    console.error(`using revision ${chosen.revision} of the plan "${sanitize(chosen.title)}"`);
  else if (named)
    console.error(`for totals and due dates, add the file of the plan "${sanitize(named.title)}"`);
  return chosen;
}

function problemsOf({ row }: WorkEntry): string[] {
  if (row.problem !== undefined) return [row.problem];
  const comparison = (row.mark ?? row.exam)?.comparison;
  return comparison && needsAttention(comparison)
    ? [`${oneLine(row.file)}: ${comparisonNote(row)}`]
    : [];
}

async function writeCsv(file: string, text: string): Promise<void> {
  if (file === '-') return void process.stdout.write(text);
  try {
    await writeFile(file, text);
  } catch (problem) {
    throw new UsageError(`cannot write ${file}: ${describeSystemError(problem)}`, 1);
  }
  console.error(`wrote ${file}`);
}
