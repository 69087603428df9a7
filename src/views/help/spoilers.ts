/** Decides how much of a finding may be shown without giving away what the learner has to find out. */
import { exampleOf } from '../../lib/pattern-example.ts';
import type { Finding, ValueFinding } from '../../lesson/goals/finding/finding.ts';
import { granteeOf } from '../../lesson/goals/finding/grantee.ts';
import { plainText } from '../../lesson/plain-text.ts';
import type { Block, StepWords } from '../../lesson/words.ts';

/**
 * `all` after a request for the cause, `guided` in a guided step, `slips` in a last task, and `none`
 * in a challenge. `settings` also leaves out what the cluster did, while a question about that is open.
 */
export type Disclosure = 'all' | 'guided' | 'settings' | 'slips' | 'none';

const readiness =
  /^status\.(conditions\[Ready\]|containerStatuses\[.*\]\.ready|(ready|updated)Replicas)/;

export function textOfBlock(block: Block): string {
  if ('text' in block) return plainText(block.text);
  if ('listing' in block) return block.listing;
  if ('command' in block) return block.command;
  return 'list' in block ? block.list.map(plainText).join('\n') : Object.values(block).join('\n');
}

/**
 * Returns the text that a step shows from its start, with its numbers also as digits.
 * @param numbers the words for 1, 2, 3 and so on, as patterns.
 */
export function statedText(
  { task, goals }: Pick<StepWords, 'task' | 'goals'>,
  numbers: readonly string[],
): string {
  const text = [...task.map(textOfBlock), ...Object.values(goals).map(plainText)].join('\n');
  const digits = numbers.flatMap((word, i) =>
    new RegExp(`(?<![a-z])${word}(?![a-z])`, 'i').test(text) ? i + 1 : [],
  );
  return [text, ...digits].join('\n');
}

const tokensOf = (text: string): string[] =>
  text.toLowerCase().match(/[a-z\d]+(?:[._-][a-z\d]+)*|[^\p{ASCII}\p{P}\s]/gu) ?? [];

export function isStated(stated: string, ...values: readonly (string | undefined)[]): boolean {
  const known = new Set(tokensOf(stated));
  return tokensOf(values.join(' ')).every((token) => known.has(token) || known.has(`${token}s`));
}

function isWantStated({ subject, relation, want }: ValueFinding, stated: string): boolean {
  if (relation === 'same') return true;
  if (relation === 'selects')
    return isStated(stated, want.replaceAll(/pod-template-hash: \w+/g, ''));
  // For a flag, the field's name is what the learner has to find out.
  if (/^(true|false|)$/.test(want)) return isStated(stated, subject.field?.split('.').at(-1));
  const values =
    relation === 'in' ? want.split(', ') : [relation === 'matches' ? exampleOf(want) : want];
  return values.some((value) => isStated(stated, value));
}

/** Returns the part of a finding that may be shown, if any. */
export function withoutSpoilers(
  finding: Finding,
  disclosure: Disclosure,
  stated: string,
): Finding | undefined {
  // The chart shows the same counts, so they give nothing away.
  if (finding.is === 'visitors') return finding;
  if (disclosure === 'none') return undefined;
  if (disclosure === 'guided' && isUntriedNumber(finding, stated)) return undefined;
  if (disclosure !== 'all' && disclosure !== 'guided' && !isSlip(finding, stated)) return undefined;
  if (disclosure === 'settings' && isOutcome(finding)) return undefined;
  if (finding.is !== 'value' && finding.is !== 'response') return finding;
  const nearest = finding.nearest && withoutSpoilers(finding.nearest, disclosure, stated);
  // A YAML file that is no manifest may hold an answer.
  const mayBeAnswer =
    finding.is === 'value' &&
    finding.subject.file &&
    !finding.subject.kind &&
    !isWantStated(finding, stated);
  const isAskedFor =
    finding.is === 'value' && finding.isAlternative && isWantStated(finding, stated);
  return {
    ...finding,
    nearest,
    ...(mayBeAnswer && { isConfidential: true }),
    ...(isAskedFor && { isAlternative: false }),
  };
}

/** Whether a finding gives a number that the learner has to work out, and has not tried to set. */
const isUntriedNumber = (finding: Finding, stated: string): boolean =>
  finding.is === 'value' &&
  !finding.isOwn &&
  !finding.isTransient &&
  /^[1-9]/.test(finding.want) &&
  !isWantStated(finding, stated);

/** Whether a finding may show what the cluster does, rather than what the learner has set. */
function isOutcome(finding: Finding): boolean {
  if (finding.is === 'value') return finding.isTransient === true;
  if (finding.is === 'response') return finding.last !== undefined && !finding.isOwn;
  return !['absent', 'command', 'answer'].includes(finding.is) && !finding.isOwn;
}

/** Whether a finding is only a symptom, or the learner's own deviation from what the task states. */
function isSlip(finding: Finding, stated: string): boolean {
  const { isOwn = false } = finding;
  switch (finding.is) {
    case 'absent': {
      const { kind, name, file, namespace } = finding.subject;
      if (isOwn)
        return isStated(
          stated,
          name ?? file,
          namespace === 'default' ? '' : namespace,
          finding.near?.kind === kind ? '' : kind,
        );
      return isStated(stated, kind, name, file, namespace === 'default' ? '' : namespace);
    }
    case 'present':
      return isStated(stated, finding.subject.kind, finding.subject.name, finding.subject.file);
    case 'permission': {
      const { user, verb, resource, namespace, binding } = finding;
      const needed = binding?.flaw === 'rules' ? [verb, resource] : [];
      return (
        isOwn &&
        isStated(
          stated,
          granteeOf(user).name,
          binding?.flaw === 'namespace' ? namespace : '',
          ...needed,
        )
      );
    }
    case 'value': {
      const { comparison, field = '', name, file } = finding.subject;
      if (comparison)
        return (
          isOwn &&
          (!/^missing(Permissions|Traffic)/.test(comparison) || isStated(stated, finding.actual))
        );
      if (finding.misplaced) return isStated(stated, name, finding.misplaced.key);
      if (readiness.test(field)) return isStated(stated, name);
      return (
        isOwn &&
        (finding.isConfidential ? isStated(stated, file ?? name) : isWantStated(finding, stated))
      );
    }
    default:
      return true;
  }
}
