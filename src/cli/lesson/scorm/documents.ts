/** The manifest and the launch pages of a SCORM 1.2 package (ADL's "Content Aggregation Model"). */
import { createHash } from 'node:crypto';

export interface ScormLesson {
  readonly id: string;
  readonly title: string;
  readonly steps: readonly string[];
  /** The steps of each edition, if one has inserted or retired a step. */
  readonly editions?: readonly (readonly string[])[] | undefined;
  /** Set for a mock exam or a practice set, which has no steps. */
  readonly isExam?: true;
  /** The seed that every learner gets, and the code of the practice set that it draws. */
  readonly seed?: number;
  readonly setCode?: string | undefined;
}

/** The page's own file that the launch pages run. */
export const launchScript = 'scorm-launch.js';

export const launchFileOf = ({ id }: ScormLesson): string => `launch-${id}.html`;

const escape = (text: string): string =>
  text.replaceAll(/\p{Cc}/gu, ' ').replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** The schema allows 200 characters. */
const titleOf = (text: string): string =>
  `<title>${escape([...text].slice(0, 200).join(''))}</title>`;

/**
 * Returns imsmanifest.xml. Each lesson is an item with its own score. The identifiers depend only on the
 * lessons' ids, so a platform keeps the learners' data when a package is replaced by a newer one.
 */
export function manifestOf(lessons: readonly ScormLesson[], pageFiles: readonly string[]): string {
  const ids = lessons.map(({ id }) => id).join(' ');
  const hash = createHash('sha256').update(ids).digest('hex').slice(0, 12);
  const items = lessons.map(
    ({ id, title }) => `      <item identifier="item-${id}" identifierref="lesson-${id}">
        ${titleOf(title)}
      </item>`,
  );
  const resources = lessons.map(
    (
      lesson,
    ) => `    <resource identifier="lesson-${lesson.id}" type="webcontent" adlcp:scormtype="sco" href="${launchFileOf(lesson)}">
      <file href="${launchFileOf(lesson)}"/>
      <dependency identifierref="page"/>
    </resource>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="kubarium-${hash}" version="1"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="lessons">
    <organization identifier="lessons">
      ${titleOf((lessons.length === 1 && lessons[0]?.title) || 'Kubarium')}
${items.join('\n')}
    </organization>
  </organizations>
  <resources>
${resources.join('\n')}
    <resource identifier="page" type="webcontent" adlcp:scormtype="asset">
${pageFiles.map((file) => `      <file href="${escape(encodeURI(file))}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}

const dataAttribute = (name: string, value: string | number | undefined): string =>
  value === undefined ? '' : ` data-${name}="${value}"`;

/** @param language without one, each learner gets the language of their browser. */
export const launchPageOf = (
  { id, title, steps, editions = [steps], isExam, seed, setCode }: ScormLesson,
  language = '',
): string =>
  `<!doctype html>
<html>
  <head>
    <meta charset="UTF-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    ${titleOf(title)}
    <link rel="icon" href="favicon.svg" />
    <style>
      :root { color-scheme: light dark; }
      body { display: flex; flex-direction: column; height: 100vh; height: 100dvh; margin: 0; font: 15px/1.5 system-ui, sans-serif; }
      p { margin: 0; }
      p:not(:empty) { padding: 8px 16px; background: #fff3d6; color: #3d2c00; }
      button { font: inherit; }
      iframe { flex: 1; min-height: 0; border: 0; }
    </style>
    <script defer src="${launchScript}"></script>
  </head>
  <body data-lesson="${id}" data-steps="${stepList(editions)}" data-lang="${language}"${isExam ? ' data-exam' : ''}${dataAttribute('seed', seed)}${dataAttribute('set-code', setCode)}>
    <p id="message" role="status"></p>
    <noscript>This lesson needs JavaScript. 这一课需要启用 JavaScript。</noscript>
  </body>
</html>
`;

/** `a b c|a c`, the newest edition first. */
const stepList = (editions: readonly (readonly string[])[]): string =>
  escape(
    editions
      .map((ids) => ids.join(' '))
      .toReversed()
      .join('|'),
  );
