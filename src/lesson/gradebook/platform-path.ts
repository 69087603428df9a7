/** Finds the learner that a learning platform names in the path of a submitted file. */

export interface PlatformSender {
  readonly name?: string | undefined;
  readonly id?: string | undefined;
}

/** Each matches the name of a folder or a file. */
const patterns: readonly RegExp[] = [
  // Moodle: Ada Lovelace_1234_assignsubmission_file. The number is not in a class list.
  /^(?<name>.+?)_\d+_assignsubmission_/,
  // Blackboard: Week 1_alovelace_attempt_2027-03-01-09-30-00_work.json
  /_(?<id>[^_]+)_(?:attempt|尝试)_\d{4}(?:-\d\d){5}/,
  // Canvas: lovelaceada_LATE_1234_5678901_work.json
  /^(?<name>[\p{Ll}\p{Lo}-]+)_(?:(?:LATE|late)_)?(?<id>\d+)_\d{4,}_/u,
  // Brightspace: 1234-5678 - Ada Lovelace - Mar 1, 2027 930 AM - work.json
  /^\d+-\d+ - (?<name>.+?) ?- /,
  // Sakai: Lovelace, Ada(alovelace)
  /^(?<name>[^()]+, [^()]+)\((?<id>[^()]+)\)$/,
];

/** Moodle's name for every learner while marking is anonymous. */
const anonymous = /^(Participant|参与者|Teilnehmer.*)$/;

/** Returns undefined if no platform made the path. */
export function senderInPath(path: string): PlatformSender | undefined {
  for (const part of path.split('/')) {
    const found = patterns.map((pattern) => pattern.exec(part.slice(0, 300))).find(Boolean);
    const { name, id } = found?.groups ?? {};
    if (found) return anonymous.test(name ?? '') ? undefined : { name, id };
  }
  return undefined;
}
