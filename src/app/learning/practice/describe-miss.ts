/** Describes a missed goal: what was examined, what was wanted, and what was there. */
import type { Finding, GoalScore, Subject, TaskGoal } from '../../../worker/for-lessons.ts';
import type { Span } from '../../../worker/protocol.ts';
import type { GoalMessages } from './goal-messages.ts';
import {
  describeFinding,
  describeOwner,
  describeWanted,
  toSpans,
} from '../../locales/describe-finding.ts';
import { exampleOf } from '../../../lib/pattern-example.ts';
import { describeRequest } from '../../locales/describe-request.ts';
import { describeEffects } from '../../locales/describe-review.ts';

/** A sentence. `listing` is a value that is too long for it, and follows it. */
export interface Text {
  readonly spans: readonly Span[];
  readonly listing?: string;
}

export interface Miss {
  readonly checked?: Text;
  readonly wanted?: Text;
  readonly found: Text;
  /** The goal's expression, or its command and pattern. */
  readonly detail?: string;
}

const NO_VALUE = '–';
const TIMED_OUT = 124;
/** The longest value, and the longest command, that stands in a sentence. */
const MAX_VALUE = 60;
const MAX_COMMAND = 120;

export function describeMiss({ test }: TaskGoal, score: GoalScore, words: GoalMessages): Miss {
  const { why, ran, finding, wrongValue } = score;
  if ('command' in test) {
    const whole = describeCommand(test.command, ran, words);
    if (wrongValue === undefined) return whole;
    const { name, want, actual } = wrongValue;
    return {
      checked: { spans: [{ code: name }] },
      wanted: value('', want, words.nothing),
      found:
        actual === undefined && ran?.output ? whole.found : value('', actual ?? '', words.nothing),
      detail: [test.command.run.trim(), ran?.output ?? ''].join('\n\n').trim(),
    };
  }
  if (why?.is === 'request') {
    const { actual, want } = describeRequest(why, words.requestOutcomes);
    return {
      checked: { spans: [{ code: why.request }] },
      wanted: { spans: [want] },
      found: { spans: [actual] },
    };
  }
  if (why?.is === 'side-effects')
    return {
      found: sentence(describeEffects(why.effects, words.review).join(words.findings.gap)),
    };
  if ('request' in test) return { found: sentence(words.notTrue) };
  if (why === undefined) return { found: sentence(words.unstable) };
  const { cel, always, never, eventually } = test.state;
  const detail = cel ?? always ?? never ?? eventually;
  const fact = finding ?? findingOfStored(why);
  const rows = fact ? describeInRows(fact, words) : { found: sentence(words.notTrue) };
  const wasBroken = (always ?? never) !== undefined;
  const then = finding
    ? words.findings.gap + words.findings.atThatTime(describeFinding(finding, words.findings))
    : '';
  return {
    ...(wasBroken ? { found: sentence(words.notAlways + then) } : rows),
    ...(detail !== undefined && { detail }),
  };
}

/** Converts the reason in a score that an earlier release stored without a finding. */
function findingOfStored(why: NonNullable<GoalScore['why']>): Finding | undefined {
  const [actual, want] = [known(why.actual), known(why.want)];
  const values = { is: 'value', relation: '==', isNegated: false, actual, want } as const;
  switch (why.is) {
    case 'missing':
      return { is: 'absent', subject: why };
    case 'present':
      return { is: 'present', subject: why };
    case 'changed':
      return { is: 'changed', actual };
    case 'different':
      // A status leaves out a count of zero.
      return {
        ...values,
        subject: why,
        actual: actual || (/^status\..*eplicas$/.test(why.field ?? '') ? '0' : ''),
      };
    default:
      return /^(!= )?(true|false|–)$/.test(why.want) ? undefined : { ...values, subject: {} };
  }
}

function describeCommand(
  { run, prints, mustFail }: Extract<TaskGoal['test'], { command: unknown }>['command'],
  ran: GoalScore['ran'],
  words: GoalMessages,
): Miss {
  const { code = 0, output = '' } = ran ?? {};
  const ending = code === TIMED_OUT ? words.neverEnded : code === 0 ? '' : words.failed(code);
  const isShort = run.length <= MAX_COMMAND && !run.trim().includes('\n');
  const example = exampleOf(prints ?? '');
  const detail = [
    ...(isShort ? [] : [run.trim()]),
    ...(prints === undefined || prints === example ? [] : [`/${prints}/`]),
  ];
  return {
    checked: isShort ? { spans: [{ code: run.trim() }] } : sentence(words.script),
    wanted:
      prints === undefined
        ? sentence(mustFail ? words.fails : words.succeeds)
        : value((mustFail ? words.fails : '') + words.prints, example, words.noOutput),
    found: value(
      ending + words.printed,
      output,
      ending + (ending ? '' : words.succeeded) + words.noOutput,
    ),
    ...(detail.length > 0 && { detail: detail.join('\n\n') }),
  };
}

function describeInRows(finding: Finding, words: GoalMessages): Miss {
  if (finding.is === 'changed')
    return { found: value(words.changedOrDeleted, finding.actual, words.nothing) };
  if (finding.is === 'permission') {
    const { user, verb, resource, namespace, isWanted } = finding;
    return {
      checked: sentence(words.permission(user, `${verb} ${resource}`, namespace)),
      wanted: sentence(isWanted ? words.allowed : words.denied),
      found: sentence(
        finding.binding
          ? describeFinding(finding, words.findings)
          : isWanted
            ? words.denied
            : words.allowed,
      ),
    };
  }
  if (finding.is !== 'value' || finding.nearest)
    return { found: sentence(describeFinding(finding, words.findings)) };
  const { subject, actual } = finding;
  const [prefix, want] = describeWanted(finding, words.findings);
  const isWholeFile = subject.file !== undefined && subject.field === undefined;
  const checked = describeSubject(subject, words);
  return {
    ...(checked.spans.length > 0 && { checked }),
    wanted: value(prefix, want, prefix),
    found: value('', actual, isWholeFile ? words.noFile : words.nothing),
  };
}

function describeSubject(subject: Subject, words: GoalMessages): Text {
  const { comparison, name, field, isCount } = subject;
  const parts = [
    describeOwner(subject, words.findings),
    comparison && name && `\`${name}\``,
    comparison && words.findings.comparisons[comparison],
    field && `\`${field}\``,
    isCount && words.count,
  ].filter((part) => part);
  return parts.length === 0 ? { spans: [] } : sentence(parts.join(' · '));
}

const known = (text: string): string => (text === NO_VALUE ? '' : text);

/** Returns a prefix with a value. The value may be the learner's text, and is never parsed. */
function value(prefix: string, text: string, ifEmpty: string): Text {
  if (text === '') return { spans: [ifEmpty] };
  const isShort = text.length <= MAX_VALUE && !text.includes('\n');
  return isShort ? { spans: [prefix, { code: text }] } : { spans: [prefix], listing: text };
}

const sentence = (text: string): Text => ({ spans: toSpans(text) });
