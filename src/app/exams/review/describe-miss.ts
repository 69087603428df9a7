/** Describes a missed goal: what was examined, what was wanted, and what was there. */
import type { Finding, GoalScore, Subject, TaskGoal } from '../../../worker/for-lessons.ts';
import type { Span, UnmetReason } from '../../../worker/protocol.ts';
import type { GoalMessages } from './goal-messages.ts';
import { exampleOf } from './pattern-example.ts';
import { describeRequest } from '../../learning/lesson/describe-request.ts';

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
  const { why, ran, finding } = score;
  if ('command' in test) return describeCommand(test.command, ran, words);
  if (why?.is === 'request') {
    const { actual, want } = describeRequest(why, words.requestOutcomes);
    return {
      checked: { spans: [{ code: why.request }] },
      wanted: { spans: [want] },
      found: { spans: [actual] },
    };
  }
  if ('request' in test) return { found: sentence(words.notTrue) };
  switch (why?.is) {
    case undefined:
      return { found: sentence(words.unstable) };
    case 'missing':
      return { found: sentence(words.missing(why.kind, why.name)) };
    case 'present':
      return { found: sentence(words.present(why.kind, why.name)) };
    case 'different':
      return {
        checked: describeSubject(why, words),
        wanted: value('', known(why.want), words.notSet),
        // A status leaves out a count of zero.
        found: value(
          '',
          known(why.actual) || (/^status\..*eplicas$/.test(why.field) ? '0' : ''),
          words.notSet,
        ),
      };
    case 'changed':
      return { found: value(words.changedOrDeleted, why.actual, words.nothing) };
    case 'untrue':
      return {
        ...(finding ? describeFinding(finding, words) : describeUntrue(why, test.state, words)),
        detail: why.expression,
      };
    default:
      return { found: sentence(words.notTrue) };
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

function describeFinding(finding: Finding, words: GoalMessages): Miss {
  if (finding.is === 'absent')
    return { found: sentence(words.noMatch(finding.subject.kind ?? '', finding.subject.name)) };
  if (finding.is === 'permission') {
    const { user, verb, resource, namespace, isWanted } = finding;
    return {
      checked: sentence(words.permission(user, `${verb} ${resource}`, namespace)),
      wanted: sentence(isWanted ? words.allowed : words.denied),
      found: sentence(isWanted ? words.denied : words.allowed),
    };
  }
  const { subject, relation, isNegated, want, actual } = finding;
  const prefix = words.relations[relation][isNegated ? 1 : 0];
  const isWholeFile = subject.file !== undefined && subject.field === undefined;
  const checked = describeSubject(subject, words);
  const ifEmpty = relation === '==' ? (isNegated ? words.relations.any[0] : words.nothing) : prefix;
  return {
    ...(checked.spans.length > 0 && { checked }),
    wanted: value(prefix, relation === 'matches' ? exampleOf(want) : want, ifEmpty),
    found: value('', actual, isWholeFile ? words.noFile : words.nothing),
  };
}

/** Describes an expression without a finding, such as one that had to hold all the time. */
function describeUntrue(
  { actual, want }: UnmetReason,
  { always, never }: Extract<TaskGoal['test'], { state: unknown }>['state'],
  words: GoalMessages,
): Miss {
  if ((always ?? never) !== undefined) return { found: sentence(words.notAlways) };
  if (/^(!= )?(true|false|–)$/.test(want)) return { found: sentence(words.notTrue) };
  return { wanted: value('', want, words.nothing), found: value('', known(actual), words.nothing) };
}

function describeSubject(subject: Subject, words: GoalMessages): Text {
  const { comparison, kind, name, file, machine, field, isCount } = subject;
  const parts = [
    kind && (name === undefined ? words.objects(kind) : `${kind} \`${name}\``),
    comparison && name && `\`${name}\``,
    comparison && words.comparisons[comparison],
    file && words.file(file),
    machine && words.machine(machine),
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

const sentence = (text: string): Text => ({
  spans: text.split('`').map((part, i) => (i % 2 === 0 ? part : { code: part })),
});
