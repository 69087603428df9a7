/** Parses a step's camera cues, diagram and scripted faults. */
import { reconcilers } from '../../k8s/controllers/list.ts';
import { controllerByKind } from '../../lib/holds.ts';
import { chartsByComponent, chartsOfSubject } from '../chart-subjects.ts';
import { diagramSubjects, parseSubject } from '../diagram-subjects.ts';
import { presets } from '../subject/presets.ts';
import type { Cue, CueFocus, DiagramKind, ScriptedFault, StepDiagram } from '../lesson.ts';
import { parseTarget } from '../subject/target.ts';
import { readFault } from './proofs.ts';
import type { YamlPart } from './yaml-part.ts';
import { readVisitorsAction } from './visitors-part.ts';

/** `{cue: it-grows, when: 'size(pods) > 3', follow: deploy/web}` */
export function readCue(part: YamlPart): Cue {
  const fields = part.fields(
    ['cue', 'when'],
    ['follow', 'depth', 'view', 'highlight', 'speed', 'pauseOn'],
  );
  const { speed, pauseOn } = fields;
  const factor = speed?.count() ?? 1;
  if (factor < 1 || factor > 60) speed?.report('speed must be between 1 and 60');
  return {
    id: fields.cue.id(),
    when: fields.when.text(),
    ...(speed === undefined ? {} : { speed: factor }),
    ...(pauseOn === undefined ? {} : { pauseOn: pauseOn.text() }),
  };
}

/** Returns what a cue says about where to look, if anything. */
export function readCueFocus(part: YamlPart): CueFocus[] {
  if (part.isText() || part.isList()) return [];
  const { cue, follow, depth, view, highlight } = Object.fromEntries(part.entries());
  if (depth?.text() !== 'pods') depth?.report(`depth must be pods, not "${depth.text()}"`);
  if (follow === undefined) depth?.report('depth can only be used with follow');
  if (cue === undefined || (follow ?? view ?? highlight) === undefined) return [];
  const viewName = view?.text() ?? 'near';
  if (viewName !== 'near' && viewName !== 'all')
    view?.report(`view must be near or all, not "${viewName}"`);
  return [
    {
      cue: cue.text(),
      ...(follow === undefined ? {} : { follow: readTarget(follow) }),
      ...(depth === undefined ? {} : { depth: 'pods' }),
      view: viewName === 'all' ? 'all' : 'near',
      highlight: highlight?.items().map(readTarget) ?? [],
    },
  ];
}

/** `{show: volume, of: pvc/data}` */
export function readDiagram(part: YamlPart): StepDiagram {
  const { show, of, chart } = part.fields(['show'], ['of', 'chart']);
  const name = show.oneOf(Object.keys({ ...diagramSubjects, ...presets }));
  const kind = Object.hasOwn(presets, name) ? 'over-time' : (name as DiagramKind);
  if (kind !== 'statechart') chart?.report('only the diagram statechart has the key "chart"');
  else if (of === undefined) part.report('the diagram statechart needs the key "of"');
  if (of === undefined) return { show: kind };
  const target = readTarget(of);
  const kinds = diagramSubjects[kind];
  if (target.includes('/') && !kinds.includes(parseSubject(target)?.kind ?? '')) {
    of.report(
      `the diagram ${kind} cannot show "${target}"; its subject is one of: ${kinds.join(', ')}`,
    );
  }
  if (kind !== 'statechart') return { show: kind, of: target };
  return { show: kind, of: target, ...readChartChoice(target, of, chart) };
}

/** Checks a statechart's component or controller, and that it has the chosen chart. */
function readChartChoice(target: string, of: YamlPart, chart: YamlPart | undefined) {
  const { kind = '', name = '' } = parseSubject(target) ?? {};
  const controllers = new Set([...Object.values(controllerByKind), ...Object.keys(reconcilers)]);
  const names = { component: Object.keys(chartsByComponent), controller: [...controllers] }[kind];
  if (names?.includes(name) === false)
    of.report(`the ${kind} "${name}" has no statechart; write one of: ${names.join(', ')}`);
  else if (chart !== undefined) {
    // The kind of `{name}` is not known yet.
    const kinds = kind === '' ? ['Pod', 'Node'] : [kind];
    return { chart: chart.oneOf(kinds.flatMap((each) => chartsOfSubject(each, name))) };
  }
  return {};
}

function readTarget(part: YamlPart): string {
  const text = part.text();
  const flagged = /^\S+\/\S+ -/.test(text) ? parseTarget(text) : undefined;
  if (typeof flagged === 'string') part.report(`"${text}" is not a valid target: ${flagged}`);
  else if (flagged === undefined && text !== '' && !/^(\{\w+\}|[a-z]+\/[\w.{}-]+)$/.test(text)) {
    part.report(
      `"${text}" is not an item in the cluster view: write deploy/web, machine/worker-1 or {name}`,
    );
  }
  return text;
}

/** `{after: 30s, do: power-off, machine: worker-1}` or `{when: 'size(pods) > 2', do: …}` */
export function readScriptedFault(part: YamlPart): ScriptedFault {
  const fields = new Map(part.entries());
  const when = fields.get('when');
  const after = fields.get('after');
  fields.delete('when');
  fields.delete('after');
  if ((when === undefined) === (after === undefined)) {
    part.report('a fault needs either when (a condition) or after (a delay)');
  }
  return {
    ...(when === undefined ? {} : { when: when.text() }),
    ...(after === undefined ? {} : { afterMs: after.duration() }),
    ...(fields.has('visitors')
      ? { visitors: readVisitorsAction(part, ['when', 'after']) }
      : { fault: readFault(part, fields) }),
  };
}
