/** `describe job`, `cronjob`. The rules are those of kubectl pkg/describe/describe.go. */
import { humanDuration } from '../../../api/duration.ts';
import type { CronJob, Job } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { type Describer, eventsOf, writeHead } from './describer.ts';
import { writeEvents } from './events.ts';
import { controllerText, labelsAndAnnotations, nameAndNamespace } from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';
import { ifSet, nonEmpty, writeRows } from './rows.ts';
import { selectorText } from './workloads.ts';
import { orNone, rfc1123, trueFalse } from './writer.ts';

export const describeJob: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as Job;
  const { startTime, completionTime, active = 0, ready, succeeded = 0, failed = 0 } = status ?? {};
  const readyText = ready === undefined ? '' : ` (${ready} Ready)`;
  const events = yield* eventsOf(subject);
  writeRows(w, {
    ...nameAndNamespace(metadata),
    Selector: selectorText(spec?.selector),
    ...labelsAndAnnotations(metadata),
    'Controlled By': controllerText(metadata),
    Parallelism: spec?.parallelism,
    Completions: spec?.completions ?? '<unset>',
    'Completion Mode': spec?.completionMode,
    Suspend: spec?.suspend,
    'Backoff Limit': spec?.backoffLimit,
    'TTL Seconds After Finished': spec?.ttlSecondsAfterFinished,
    'Start Time': ifSet(startTime, rfc1123),
    'Completed At': ifSet(completionTime, rfc1123),
    Duration: durationText(startTime, completionTime),
    'Active Deadline Seconds': ifSet(spec?.activeDeadlineSeconds, secondsText),
    'Pods Statuses': `${active} Active${readyText} / ${succeeded} Succeeded / ${failed} Failed`,
    'Completed Indexes':
      spec?.completionMode === 'Indexed' ? indexesText(status?.completedIndexes) : undefined,
  });
  writePodTemplate(w, spec?.template);
  writeEvents(w, events);
};

export const describeCronJob: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as CronJob;
  const job = spec?.jobTemplate?.spec;
  const events = yield* eventsOf(subject);
  writeHead(w, metadata);
  writeRows(w, [
    {
      Schedule: spec?.schedule ?? '',
      'Concurrency Policy': spec?.concurrencyPolicy ?? '',
      Suspend: ifSet(spec?.suspend, trueFalse) ?? '<unset>',
      'Time Zone': w.has('describeTimeZone') ? (spec?.timeZone ?? '<unset>') : undefined,
      'Successful Job History Limit': spec?.successfulJobsHistoryLimit ?? '<unset>',
      'Failed Job History Limit': spec?.failedJobsHistoryLimit ?? '<unset>',
      'Starting Deadline Seconds': ifSet(spec?.startingDeadlineSeconds, secondsText) ?? '<unset>',
      Selector: ifSet(job?.selector, selectorText) ?? '<unset>',
      Parallelism: job?.parallelism ?? '<unset>',
      Completions: job?.completions ?? '<unset>',
      'Active Deadline Seconds': ifSet(job?.activeDeadlineSeconds, secondsText),
    },
    () => writePodTemplate(w, job?.template),
    {
      'Last Schedule Time': ifSet(status?.lastScheduleTime, rfc1123) ?? '<unset>',
      'Active Jobs':
        nonEmpty(status?.active)
          ?.map(({ name }) => name)
          .join(', ') ?? '<none>',
    },
  ]);
  writeEvents(w, events);
};

const secondsText = (seconds: number): string => `${seconds}s`;

const durationText = (start: string | undefined, end: string | undefined): string | undefined =>
  start === undefined || end === undefined
    ? undefined
    : humanDuration((parseTime(end) ?? 0) - (parseTime(start) ?? 0));

/** Cuts a list of indexes at the first comma after 50 characters. */
const indexesText = (indexes: string | undefined): string =>
  orNone(indexes).replace(/^(.{50}[^,]*,).*/s, '$1...');
