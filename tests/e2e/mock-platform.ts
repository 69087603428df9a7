/** A learning platform with the SCORM 1.2 runtime of scorm-again. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { collectErrors } from './page.ts';

/** Opens the platform beside the package's files. Returns the page's errors. */
export async function startPlatform(page: Page): Promise<string[]> {
  const errors = collectErrors(page);
  // The runtime logs each call that it refuses.
  page.on('console', (message) => /LMS/.test(message.text()) && errors.push(message.text()));
  await page.route('**/lms', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<body>' }),
  );
  await page.goto('lms');
  await page.addScriptTag({
    content: readFileSync('node_modules/scorm-again/dist/scorm12.js', 'utf8'),
  });
  return errors;
}

/** Launches an item for a student, with the data that the platform has stored. */
export async function launchItem(
  page: Page,
  item: string,
  student: string,
  stored = { core: {}, suspend_data: '' },
) {
  await page.evaluate(
    ([cmi, src]) => {
      window.API = new Scorm12API({ logLevel: 4 });
      API.loadFromJSON({ cmi });
      document.body.innerHTML = `<iframe src="${src}" width="1300" height="800"></iframe>`;
    },
    [{ ...stored, core: { ...stored.core, student_id: student } }, item],
  );
  return page.frameLocator('iframe').frameLocator('iframe');
}

export const cmiOf = (page: Page) => page.evaluate(() => API.renderCMIToJSONObject().cmi);

export async function leave(page: Page) {
  await page.evaluate(() => (document.querySelector('iframe').src = 'about:blank'));
  await page.waitForFunction(() => API.isTerminated());
  return cmiOf(page);
}
