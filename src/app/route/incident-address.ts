/** Reads and writes `#incident=CODE`. */
import {
  incidentCodeOf,
  incidentIdOf,
  type IncidentLevel,
  type IncidentName,
  parseIncidentCode,
  parseIncidentId,
} from '../../lib/incident-name.ts';

/** Stands for a link with an invalid code. No lesson has this id. */
export const invalidIncidentId = '#incident';

/**
 * Parses a code or a whole link, without the quotes, punctuation and parameters that a chat adds.
 * @param level applies to a bare seed. A link always names one incident.
 */
export function parsePastedIncident(text: string, level?: IncidentLevel): IncidentName | undefined {
  const [typed = '', linked] = percentDecode(text)
    .normalize('NFKC')
    .split(/#incident\s*=/i);
  const code = (linked?.replace(/[?&#].*/s, '') ?? typed)
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/^[\s\p{P}<`]+|[\s\p{P}>`]+$/gu, '');
  const name = parseIncidentCode(code);
  return name && level && linked === undefined && !/[.。]/.test(code) ? { ...name, level } : name;
}

/** Returns a text with a malformed escape as it is. */
export function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function lessonOfFragment(fragment: string): string {
  const name = /^#incident(%20)*(=|%3d)/i.test(fragment) && parsePastedIncident(fragment);
  return name ? incidentIdOf(name) : invalidIncidentId;
}

/** Returns undefined if the lesson is no incident. */
export function fragmentOfLesson(id: string): string | undefined {
  const name = parseIncidentId(id);
  return name && `#incident=${encodeURIComponent(incidentCodeOf(name))}`;
}
