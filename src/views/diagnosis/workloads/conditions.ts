/** Reports the failing condition of an object that has no rule of its own. */
import type { ApiObject } from '../../../api/object.ts';
import type { RuleFinding } from '../diagnosis.ts';
import type { Examination } from '../examination.ts';
import { patienceMs, unknownCause } from './objects.ts';

/** Conditions that summarize other objects, and neutral ones. */
const neutralTypes =
  /Ready|Available|Initialized|Limited|Suspended|Disruption|Resiz|Reconciling|Progressing/;
/** Conditions that are bad when True. All others are bad when False. */
const negativeTypes = /Fail|Error|Remaining|Degraded|Stalled|Conflicted/;

/** A custom resource may have any value in any field. */
type Fields = Readonly<Record<string, unknown>>;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

export function checkConditions(object: ApiObject, examination: Examination): RuleFinding[] {
  const { conditions } = (object as { readonly status?: Fields }).status ?? {};
  if (!Array.isArray(conditions)) return [];
  for (const condition of conditions.filter(Boolean) as Fields[]) {
    const { type, status, reason, message, lastTransitionTime, observedGeneration } = condition;
    const isBad = status === (negativeTypes.test(textOf(type)) ? 'True' : 'False');
    const isNeutral = neutralTypes.test(textOf(type)) && !/Fail|Error/.test(textOf(reason));
    const isCurrent =
      observedGeneration === undefined || observedGeneration === object.metadata.generation;
    if (
      isBad &&
      !isNeutral &&
      isCurrent &&
      reason &&
      examination.since(textOf(lastTransitionTime)) >= patienceMs
    )
      return unknownCause(object, textOf(message) || textOf(reason));
  }
  return [];
}
