/** kuard's probe endpoints, which remember their calls and fail on request. */
import { reportChange } from '../../host/processes/command-tracer.ts';
import type { Process } from '../../host/index.ts';
import type { HttpResponse } from '../../host/net/http.ts';
import { civilTime, formatTime, monthNames } from '../../kernel/calendar.ts';
import {
  buttons,
  type Feature,
  historyLength,
  json,
  plainText,
  table,
  withBody,
} from './feature.ts';

interface ProbeCall {
  readonly id: number;
  readonly at: number;
  readonly code: number;
}

/** @param failures the number of calls that fail first. If it is negative, all do. */
export function probe({ site }: Process, title: string, base: string, failures: number): Feature {
  let failNext = failures;
  let calls: readonly ProbeCall[] = [];
  const history = () =>
    calls.map(({ id, at, code }) => {
      const { month, day } = civilTime(at);
      const when = `${monthNames[month - 1]} ${String(day).padStart(2)} ${formatTime(at).slice(11, 19)}`;
      const seconds = Math.floor((site.clock - at) / 1000);
      return {
        id,
        when,
        relWhen: ['now', '1 second ago'][seconds] ?? `${seconds} seconds ago`,
        code,
      };
    });
  const status = (): HttpResponse => json({ probePath: base, failNext, history: history() });
  const configure = (count: number): HttpResponse => {
    reportChange();
    failNext = count;
    return status();
  };
  return {
    title,
    base,
    api(route, request) {
      if (route === 'GET /api') return status();
      if (route === 'PUT /api')
        return withBody(request, { failNext: 0 }, (body) => configure(body.failNext));
      if (route !== 'GET') return undefined;
      const code = failNext === 0 ? 200 : 500;
      calls = [{ id: (calls[0]?.id ?? 0) + 1, at: site.clock, code }, ...calls].slice(
        0,
        historyLength,
      );
      if (code === 200) return plainText(code, 'ok');
      return plainText(code, `fail, ${failNext < 0 ? 'permanent' : `${(failNext -= 1)} left`}`);
    },
    page(fields, render) {
      const count = Number(fields.get('failNext'));
      if (Number.isInteger(count)) configure(count);
      const state =
        failNext === 0 ? 'succeeds' : failNext < 0 ? 'fails' : `fails (calls left: ${failNext})`;
      return render(
        `<p>The probe at ${base} ${state}.</p>\n` +
          buttons('failNext', {
            Succeed: 0,
            Fail: -1,
            'Fail once': 1,
            'Fail twice': 2,
            'Fail 3 times': 3,
            'Fail 10 times': 10,
          }) +
          table([['ID', 'Time', 'Age', 'Status'], ...history().map((call) => Object.values(call))]),
      );
    },
  };
}
