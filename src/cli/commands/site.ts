/** `kubarium site`: writes the built page, lesson packs and lesson pages to a folder, for a static web server. */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readPack } from '../../lesson/pack.ts';
import type { LessonSource } from '../../lesson/read/index.ts';
import {
  bugAddressFile,
  formatBugAddressFile,
  parseBugAddressFile,
} from '../../lib/bug-address.ts';
import { bugAddressFlag } from '../bug-address-flag.ts';
import { builtPage } from '../built-page.ts';
import { type ParsedArguments, textFlag, UsageError } from '../command.ts';
import { isCompressedCopy, writeCompressedCopies } from '../compression/copies.ts';
import { describeSystemError, readText } from '../files.ts';
import { bundledLessons } from '../lesson/folder.ts';
import { pagesFolder, parseSiteAddress } from '../site/address.ts';
import { addressIn } from '../site/documents.ts';
import { picturesFolder } from '../site/images.ts';
import { copyManual, manualFolder } from '../site/manual-files.ts';
import { readSections } from '../site/sections.ts';
import { createFiles, type PageOptions, writeFiles } from '../site/write-pages.ts';
import { usages } from '../usages.ts';

/** The file that lists the packs for the page's catalogue. */
const listFile = 'packs.json';

export async function run(args: ParsedArguments): Promise<number> {
  const [folder, ...files] = args.positional;
  if (!folder) throw new UsageError(`usage: kubarium ${usages.site.usage}`);
  const url = textFlag(args, 'url');
  const hasPages = args.flags['no-lesson-pages'] !== true;
  if (url !== undefined && !hasPages)
    throw new UsageError('--url cannot be used with --no-lesson-pages');
  const address = url === undefined ? undefined : parseSiteAddress(url);
  const bugAddress = 'bug-reports' in args.flags ? bugAddressFlag(args) : bugAddressIn(folder);
  const packs = new Map<string, string>();
  const fragments: string[] = [];
  for (const file of files) {
    const text = await readText(file);
    const contents = readPack(text);
    if ('problem' in contents) throw new UsageError(`cannot use ${file}: ${contents.problem}`, 1);
    if (contents.isTeachersFile) {
      const reason = "it is a teacher's own file, with notes. Use the plan's file for learners";
      throw new UsageError(`cannot use ${file}: ${reason}`, 1);
    }
    if (packs.has(basename(file))) throw new UsageError(`two packs are named ${basename(file)}`, 1);
    packs.set(basename(file), text);
    if (contents.plan) fragments.push(`#plan=${contents.plan.id}`);
    else fragments.push(...contents.lessons.map(({ lesson }) => `#lesson=${lesson.id}`));
  }
  const built = builtPage();
  const pages = hasPages ? pageOptionsFor(bundledLessons(), folder, packs, address) : undefined;
  const skipped = writeSite(built, folder, packs, pages, bugAddress);
  if (args.flags['no-precompress'] !== true) {
    await writeCompressedCopies(built, folder).catch((problem: unknown) => {
      throw writeError(folder, problem);
    });
  }
  console.log(`Wrote the page to ${folder}. Copy that folder to any web server.`);
  for (const fragment of fragments) console.log(`  ${fragment}`);
  if (pages !== undefined) {
    console.log(`Each lesson has a plain page in ${join(folder, pagesFolder)}.`);
    console.log(
      pages.address === undefined
        ? "For a sitemap and link previews, give the site's address with --url."
        : `The sitemap and the link previews are for ${pages.address}`,
    );
  }
  if (bugAddress !== undefined)
    console.log(`Learners are asked to send bug reports to ${bugAddress}`);
  for (const path of skipped)
    console.log(
      `Kept your own ${join(folder, path)}. To get Kubarium's, delete it and run this again.`,
    );
  return 0;
}

/**
 * Collects the lessons and the address for a folder's pages. An earlier run's packs and address stay.
 * @param lessons the folder of the built-in lessons.
 */
export function pageOptionsFor(
  lessons: string,
  folder: string,
  packs: ReadonlyMap<string, string>,
  address = addressIn(textAt(folder, 'index.html')),
): PageOptions {
  const given = new Map([...packs].map(([name, text]) => [encodeURIComponent(name), text]));
  const listed = new Set([...listedPacks(folder), ...given.keys()]);
  const added = [...listed].flatMap((url): readonly LessonSource[] => {
    const contents = readPack(given.get(url) ?? textAt(folder, url));
    if ('lessons' in contents) return contents.lessons;
    console.error(
      `${listFile} lists ${url}, which is not a readable pack in ${folder}: its lessons get no pages.`,
    );
    return [];
  });
  const previewFile = join(lessons, '../docs/kubarium.png');
  const pictures = join(lessons, '..', picturesFolder);
  return { sections: readSections(lessons, added), address, previewFile, pictures };
}

/** Returns the address for bug reports that an earlier run or the host has written. */
export function bugAddressIn(folder: string): string | undefined {
  try {
    return parseBugAddressFile(textAt(folder, bugAddressFile) || '{}')?.text;
  } catch {
    throw new UsageError(
      `${join(folder, bugAddressFile)} has no valid address: give one with --bug-reports, or delete the file`,
      1,
    );
  }
}

/** Returns the text at a relative URL in the folder, or '' if it cannot be read. */
function textAt(folder: string, url: string): string {
  try {
    return readFileSync(new URL(url, pathToFileURL(join(folder, listFile))), 'utf8');
  } catch {
    return '';
  }
}

/**
 * Copies the page, and adds packs to those that the folder has. The assets of an earlier release
 * stay, because a tab that is still open may need them.
 * @param packs texts by file name.
 * @returns the paths that were not written, because a teacher's file is there.
 */
export function writeSite(
  built: string,
  folder: string,
  packs: ReadonlyMap<string, string> = new Map(),
  pages?: PageOptions,
  bugAddress?: string,
): string[] {
  const own = readdirSync(built);
  const files = createFiles(built, pages);
  const taken = [...own, ...(pages ? [pagesFolder] : []), ...files.documents.keys()].find((name) =>
    packs.has(name),
  );
  if (taken) throw new UsageError(`the page has a file named ${taken}: rename your pack`, 1);
  try {
    const index = join(folder, 'index.html');
    if (existsSync(index) && !/<title>[^<]*Kubarium/.test(readFileSync(index, 'utf8')))
      throw new UsageError(`${index} is not Kubarium's page; choose another folder`, 1);
    const listed = new Set([...listedPacks(folder), ...[...packs.keys()].map(encodeURIComponent)]);
    // The folder may be online, so a file is written before the files that refer to it.
    const last = ['index.html', 'sw.js', listFile, bugAddressFile, manualFolder];
    const filter = (path: string): boolean => !isCompressedCopy(path);
    for (const name of own.filter((each) => !last.includes(each)))
      cpSync(join(built, name), join(folder, name), { recursive: true, filter });
    for (const [name, text] of packs) writeFileSync(join(folder, name), text);
    writeFileSync(join(folder, listFile), `${JSON.stringify([...listed])}\n`);
    writeFileSync(join(folder, bugAddressFile), formatBugAddressFile(bugAddress));
    const skipped = [...copyManual(built, folder), ...writeFiles(folder, files)];
    cpSync(join(built, 'sw.js'), join(folder, 'sw.js'));
    return skipped;
  } catch (problem) {
    if (problem instanceof UsageError) throw problem;
    throw writeError(folder, problem);
  }
}

const writeError = (folder: string, problem: unknown): UsageError =>
  new UsageError(`cannot write ${folder}: ${describeSystemError(problem)}`, 1);

function listedPacks(folder: string): string[] {
  const file = join(folder, listFile);
  if (!existsSync(file)) return [];
  try {
    const names = JSON.parse(readFileSync(file, 'utf8').replace(/^\ufeff/, '')) as unknown[];
    return names.map(String);
  } catch {
    throw new UsageError(`${file} must be a JSON list of file names`, 1);
  }
}
