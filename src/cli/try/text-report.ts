/** Formats the report of `kubarium try` for a terminal or a pipeline's log. */
import {
  describeTestReport,
  type FindingText,
  type GroupText,
  type ListText,
  type ReportText,
} from '../../app/locales/describe-test-report.ts';
import type { Remedy, TestReport } from '../../lib/experiments/report.ts';
import { printable, wrapText } from '../terminal-text.ts';
import { descriptionsFile } from '../../lib/assumptions.ts';
import type { TryWords } from './words.ts';

export interface TextLayout {
  /** The width at which paragraphs are broken. */
  readonly columns: number;
  readonly hasColours: boolean;
}

const styles = { bold: 1, red: 31, green: 32 } as const;

interface Line {
  readonly depth: number;
  readonly text: string;
  readonly style?: keyof typeof styles | undefined;
  /** Set for what a user copies, which is never broken. */
  readonly isVerbatim?: true;
}

const blank: Line = { depth: 0, text: '' };
const heading = (depth: number, text: string): Line[] => [blank, { depth, text, style: 'bold' }];
const bullets = (depth: number, items: readonly string[]): Line[] =>
  items.map((text) => ({ depth, text: `- ${text}` }));
const listLines = (list: ListText | undefined): Line[] =>
  list ? [blank, { depth: 0, text: list.text }, ...bullets(1, list.items)] : [];

/** The ordinary page of `kubarium serve`. */
const lessonAddress = (lesson: string, { language }: TryWords): string =>
  `http://localhost:8080/index.html?lang=${language}#lesson=${lesson}`;

const diffLines = ({ diffs }: Remedy): Line[] =>
  diffs
    .flatMap(({ object: { kind, namespace, name }, lines }) => [
      `# ${kind} ${namespace && `${namespace}/`}${name}`,
      ...lines,
    ])
    .map((text) => ({
      depth: 3,
      text,
      style: text.startsWith('+') ? 'green' : text.startsWith('-') ? 'red' : undefined,
      isVerbatim: true,
    }));

function findingLines(text: FindingText, session: string | undefined, words: TryWords): Line[] {
  const { labels, noPremises } = words.report;
  const { label } = words.command;
  const { remedy } = text.finding;
  const premises = text.premises.map((each) => each.text);
  const paragraphs = [
    label(labels.loss, text.loss),
    text.alsoIn,
    text.detail,
    label(labels.premises, premises.length > 0 ? '' : noPremises),
  ];
  return [
    ...heading(1, text.title),
    ...paragraphs.filter(Boolean).map((each) => ({ depth: 2, text: each })),
    ...bullets(3, premises),
    { depth: 2, text: label(labels.remedy, text.remedy) },
    ...(remedy ? diffLines(remedy) : []),
    ...(session === undefined
      ? []
      : [{ depth: 2, text: label(words.command.session, session), isVerbatim: true } as const]),
  ];
}

const groupTitle = ({ name, findings }: GroupText, index: number): string =>
  `${index + 1}. ${name} (${findings.length})`;

function unavoidableLines({ unavoidable }: ReportText, { report }: TryWords): Line[] {
  if (unavoidable.length === 0) return [];
  return [
    ...heading(0, report.labels.unavoidable),
    ...unavoidable.flatMap(({ why, losses }) => [
      { depth: 1, text: why },
      ...bullets(
        2,
        losses.map(({ text }) => text),
      ),
    ]),
  ];
}

/** The summary comes last, because a terminal shows the end of a long report. */
function summaryLines(
  { summary, groups }: ReportText,
  hasSessions: boolean,
  { command, report }: TryWords,
): Line[] {
  const hasPremises = groups.some(({ findings }) => findings.some((each) => each.premises[0]));
  const advice = [
    hasSessions && command.openSession,
    groups.length > 0 && command.openLesson,
    hasPremises && command.correct(`\`${descriptionsFile}\``),
  ].flatMap((text) => (text === false ? [] : { depth: 0, text }));
  return [
    ...(advice.length > 0 ? [blank, ...advice] : []),
    ...heading(0, summary),
    ...groups.map((group, index) => {
      const names = group.findings.map(({ finding }) => finding.workload.name);
      const text = command.label(groupTitle(group, index), names.join(report.separator));
      return { depth: 1, text };
    }),
  ];
}

function render({ depth, text, style, isVerbatim }: Line, layout: TextLayout): string {
  const indent = '  '.repeat(depth);
  const hanging = !isVerbatim && /^(-|\d+\.) /.test(text) ? '  ' : '';
  // A line feed in a manifest's text must not start what looks like a line of the report.
  const safe = printable(text.replaceAll('\n', ' '));
  const lines = isVerbatim
    ? [safe]
    : wrapText(safe, layout.columns - indent.length - hanging.length);
  const styled = (line: string): string =>
    style && layout.hasColours ? `\u001b[${styles[style]}m${line}\u001b[0m` : line;
  return lines.map((line, i) => `${indent}${i > 0 ? hanging : ''}${styled(line)}\n`).join('');
}

export function formatReport(
  report: TestReport,
  sessions: ReadonlyMap<string, string> | undefined,
  words: TryWords,
  layout: TextLayout,
): string {
  const text = describeTestReport(report, words.report);
  const { labels } = words.report;
  const { label } = words.command;
  const lines: Line[] = [
    ...text.groups.flatMap((group, index): Line[] => [
      ...heading(0, groupTitle(group, index)),
      { depth: 1, text: label(labels.why, group.why) },
      {
        depth: 1,
        text: label(labels.lesson, lessonAddress(group.lesson, words)),
        isVerbatim: true,
      },
      ...group.findings.flatMap((each) =>
        findingLines(each, sessions?.get(each.finding.id), words),
      ),
    ]),
    ...unavoidableLines(text, words),
    ...(text.scope.length > 0 ? [...heading(0, labels.scope), ...bullets(1, text.scope)] : []),
    ...listLines(text.leftOut),
    ...listLines(text.obstacle),
    ...summaryLines(text, (sessions?.size ?? 0) > 0, words),
  ];
  return lines.map((line) => render(line, layout)).join('');
}
