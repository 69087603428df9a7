/** Parses the `setup` of a lesson or a step: files, commands, faults, visitors and waits. */
import type { Setup, SetupAction, StarterFile } from '../lesson.ts';
import type { SourceLocation } from './problems.ts';
import { readActions } from './proofs.ts';
import type { ReadBeside } from './text.ts';
import type { YamlPart } from './yaml-part.ts';
import { readSetupVisitors } from './visitors-part.ts';

/** @param prefix of its keys in `places`: `STEP/` for the setup of a step. */
export function readSetup(
  part: YamlPart,
  places: Map<string, SourceLocation>,
  readBeside: ReadBeside,
  prefix = '',
): Setup {
  const { files, apply, run, until, visitors } = part.fields(
    [],
    ['files', 'apply', 'run', 'until', 'visitors'],
  );
  places.set(`${prefix}setup`, part.place);
  places.set(`${prefix}until`, (until ?? part).place);
  return {
    ...(files && { files: files.items().map((each) => readStarterFile(each, readBeside)) }),
    apply: (apply?.items() ?? []).map((each) => fileBeside(each, readBeside)),
    ...(run && { run: readSetupRun(run) }),
    ...(until && { until: until.text() }),
    ...(visitors && { visitors: readSetupVisitors(visitors) }),
  };
}

function fileBeside(part: YamlPart, readBeside: ReadBeside): StarterFile {
  const path = part.text();
  return { path, text: path === '' ? '' : readBeside(path, part.place) };
}

/** `web.yaml`, `{path: blog.yaml, from: start/blog.yaml}` or `{path: /opt/a, text: b, on: worker-1}` */
function readStarterFile(part: YamlPart, readBeside: ReadBeside): StarterFile {
  if (part.isText()) return fileBeside(part, readBeside);
  const { path, from, text, on } = part.fields(['path'], ['from', 'text', 'on']);
  if ((from === undefined) === (text === undefined)) {
    part.report('a file needs one of from, text');
  }
  return {
    path: path.text(),
    text: from === undefined ? (text?.rawText() ?? '') : fileBeside(from, readBeside).text,
    ...(on && { machine: on.text() }),
  };
}

export function readSetupRun(part: YamlPart): readonly SetupAction[] {
  const parts = part.items();
  const run: SetupAction[] = [];
  let isBusy = false;
  for (const [i, action] of readActions(part).entries()) {
    if ('command' in action) run.push({ command: action.command });
    else if ('waitMs' in action) run.push({ waitMs: action.waitMs });
    else if ('visitors' in action) {
      run.push({ visitors: action.visitors });
      continue;
    } else if ('write' in action) {
      parts[i]?.report('a setup cannot write files here: list them under `files` or `apply`');
    } else if (!('fault' in action)) {
      parts[i]?.report('a setup can run commands and faults, but not answers or visits');
    } else {
      run.push({ fault: action.fault });
      if (!isBusy) continue;
      parts[i]?.report(
        'the previous command may still be running: put {wait: 10s} before this fault',
      );
    }
    isBusy = 'command' in action;
  }
  return run;
}
