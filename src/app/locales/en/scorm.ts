/** The SCORM package that a teacher makes on the page. */
export const messages = {
  download: 'Download for Moodle',
  title: 'Package for Moodle and other platforms',
  working: 'Copying Kubarium’s files into the package…',
  saved: (file: string, megabytes: number) => `Saved ${file} (${megabytes} MB).`,
  upload:
    'In your course, add an activity of the type “SCORM package”, and upload the zip file without unpacking it. Other platforms call it SCORM 1.2.',
  sumGrade: (max: number) =>
    `Under “Grade”, set “Grading method” to “Sum grade”, and “Maximum grade” to ${max}.`,
  scaled: (points: number) =>
    `Moodle allows at most 100, so the plan’s ${points} points are scaled to 100.`,
  replace:
    'After a change, download the package again, and replace the file in the same activity. Moodle keeps the learners’ scores.',
  unverified:
    'Each learner’s browser reports the score. For verified marks, ask for the file from “Hand in”.',
  saveAgain: 'Save the file again',
  retry: 'Try again',
  invalid: (problem: string) => `The package cannot be made: ${problem}`,
  noLesson: (id: string) =>
    `The lesson “${id}” could not be loaded. Check your connection, and try again.`,
  offline: (file: string) =>
    `${file} could not be downloaded. Check your connection, and try again.`,
  status: (file: string, code: number) =>
    `The web server answered with status ${code} for ${file}. Ask the site’s administrator to upload all of Kubarium’s files.`,
  changed: (file: string) =>
    `The web server sent a changed or incomplete ${file}. Ask the site’s administrator to upload Kubarium’s files again.`,
  noList: (file: string) =>
    `This site lacks ${file}, the list of Kubarium’s files. Ask the site’s administrator to upload it.`,
  updated: 'This site has another version of Kubarium now. Reload the page, and try again.',
};
