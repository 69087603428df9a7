/** The manifest and the launch pages of a SCORM 1.2 package (ADL's "Content Aggregation Model"). */
import { itemsOf, type ScormGroup, type ScormItem, type ScormOutline } from './outline.ts';

/** The page's own file that the launch pages run. */
export const launchScript = 'scorm-launch.js';

export const launchFileOf = ({ id }: ScormItem): string => `launch-${id}.html`;

const escape = (text: string): string =>
  text.replaceAll(/\p{Cc}/gu, ' ').replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** The schema allows 200 characters. */
const titleOf = (text: string): string =>
  `<title>${escape([...text].slice(0, 200).join(''))}</title>`;

function entryOf(entry: ScormItem | ScormGroup, indent: string): string {
  const id = escape(entry.id);
  const [attributes, children] =
    'items' in entry
      ? [`identifier="group-${id}"`, entry.items.map((item) => entryOf(item, `${indent}  `))]
      : [`identifier="item-${id}" identifierref="lesson-${id}"`, []];
  const title = `${indent}  ${titleOf(entry.title)}`;
  return [`${indent}<item ${attributes}>`, title, ...children, `${indent}</item>`].join('\n');
}

function resourceOf(item: ScormItem): string {
  const file = escape(launchFileOf(item));
  return `    <resource identifier="lesson-${escape(item.id)}" type="webcontent" adlcp:scormtype="sco" href="${file}">
      <file href="${file}"/>
      <dependency identifierref="page"/>
    </resource>`;
}

/** Returns imsmanifest.xml. Each item has its own launch page and its own score. */
export function manifestOf(outline: ScormOutline, pageFiles: readonly string[]): string {
  const items = outline.entries.map((entry) => entryOf(entry, '      '));
  const resources = itemsOf(outline).map(resourceOf);
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="kubarium-${escape(outline.id)}" version="1"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="lessons">
    <organization identifier="lessons">
      ${titleOf(outline.title)}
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

/** Returns the attributes that the launch script reads. */
function dataOf(item: ScormItem, language: string): string {
  const data = {
    lesson: item.lesson,
    // `a b c|a c`, the newest edition first.
    steps: (item.editions ?? [])
      .map((ids) => ids.join(' '))
      .toReversed()
      .join('|'),
    lang: language,
    graded: item.isGraded,
    exam: item.isExam,
    seed: item.seed,
    tasks: item.tasks?.join(),
    'set-code': item.setCode,
    plan: item.plan,
    'max-score': item.maxScore,
  };
  return Object.entries(data)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => ` data-${name}${value === true ? '' : `="${escape(String(value))}"`}`)
    .join('');
}

/** @param language without one, each learner gets the language of their browser. */
export const launchPageOf = (item: ScormItem, language = ''): string =>
  `<!doctype html>
<html>
  <head>
    <meta charset="UTF-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    ${titleOf(item.title)}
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
  <body${dataOf(item, language)}>
    <p id="message" role="status"></p>
    <noscript>This lesson needs JavaScript. 这一课需要启用 JavaScript。</noscript>
  </body>
</html>
`;
