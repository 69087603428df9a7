/** Spreads lessons over browser pages, and saves their screenshots and texts. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, chromium, type ViewportSize } from '@playwright/test';
import { CHROMIUM_ARGUMENTS } from '../../build/chromium.ts';
import { type ReadFile, readLesson } from '../../src/lesson/read/index.ts';
import type { LessonLanguage } from '../../src/lib/languages.ts';
import { HeldPage } from './held-page.ts';
import { lessonText } from './lesson-text.ts';
import { beginStep, solveStep } from './solve-step.ts';
import { within } from './time-limit.ts';

export interface CaptureOptions {
  readonly read: ReadFile;
  readonly executablePath: string;
  readonly url: URL;
  readonly folder: string;
  readonly viewport: ViewportSize;
  readonly language: LessonLanguage;
  /** The number of pages that play at the same time. */
  readonly jobs: number;
  /** Real ms for each step, and for opening a lesson. */
  readonly stepLimitMs: number;
}

export interface CaptureReport {
  saved: number;
  readonly failures: string[];
}

/** Real ms for the screenshot of a step that failed. */
const failureLimitMs = 5_000;

export async function captureLessons(
  ids: readonly string[],
  options: CaptureOptions,
): Promise<CaptureReport> {
  const { executablePath, jobs } = options;
  const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_ARGUMENTS] });
  const report: CaptureReport = { saved: 0, failures: [] };
  const queue = ids.values();
  try {
    await Promise.all(Array.from({ length: jobs }, () => runJob(browser, queue, options, report)));
  } finally {
    await browser.close();
  }
  return report;
}

/** Plays lessons from the queue in one page, which is replaced only after a failure. */
async function runJob(
  browser: Browser,
  queue: Iterable<string>,
  options: CaptureOptions,
  report: CaptureReport,
): Promise<void> {
  const { read, url, folder, viewport, language, stepLimitMs } = options;
  let page: HeldPage | undefined;
  let name = '';
  let hasFailed = false;
  const addFailure = (problem: unknown): void => {
    hasFailed = true;
    const line = `FAILED ${name}: ${String(problem).split('\n')[0]}`;
    if (report.failures.includes(line)) return;
    report.failures.push(line);
    console.log(line);
  };
  for (const id of queue) {
    name = id;
    const startedAt = performance.now();
    const { value: source, problems } = readLesson(read, id);
    for (const { file, line, cause } of problems) addFailure(`${file}:${line}: ${cause}`);
    if (source === undefined) continue;
    writeFileSync(join(folder, `${id}.txt`), lessonText(source, language));
    try {
      page ??= await HeldPage.create(browser, viewport, addFailure);
      await within(stepLimitMs, page.openLesson(url, id));
      for (const [index, step] of source.lesson.steps.entries()) {
        name = `${id}-${index + 1}`;
        await within(stepLimitMs, beginStep(page, step));
        await within(stepLimitMs, page.screenshot(join(folder, `${name}-before.png`)));
        await within(stepLimitMs, solveStep(page, source, step));
        await within(stepLimitMs, page.screenshot(join(folder, `${name}.png`)));
        report.saved += 2;
      }
      const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
      console.log(`${id}: ${source.lesson.steps.length} steps, ${seconds} s`);
    } catch (error) {
      addFailure(error);
      if (page === undefined) continue;
      const path = join(folder, `${name}-failed.png`);
      await within(failureLimitMs, page.screenshot(path)).catch(() => undefined);
    }
    // A page error leaves a notice, which would cover the next lessons too.
    if (hasFailed) {
      await page?.close().catch(addFailure);
      page = undefined;
      hasFailed = false;
    }
  }
}
