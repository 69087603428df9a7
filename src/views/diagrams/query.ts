/** Chooses the diagram for the selection or the lesson's step, and builds it. */
import { diagramSubjects, type ResolvedDiagram } from '../../lesson/diagram-subjects.ts';
import { say } from '../../lib/picture/words/diagrams.ts';
import { inCluster } from '../observed-world.ts';
import { contextOf } from '../queries/current-context.ts';
import type { DiagramSource, DiagramSubject } from './builder.ts';
import { type DiagramFormName, diagramForms } from './index.ts';
import { statechartOf } from './statechart.ts';
import type { ChartChoice, DiagramRequest, DiagramView } from './types.ts';

/** Returns the selection's diagram, else the step's, else undefined. */
export async function queryDiagram(
  whole: DiagramSource,
  request: DiagramRequest,
): Promise<DiagramView | undefined> {
  const { selected, preferred, chart, option } = request;
  const step = whole.lesson?.diagram;
  const subject = selected === undefined ? undefined : subjectOf(selected, whole);
  const source = sourceFor(subject, whole, chart);
  if (preferred === 'statechart') return chartView(subject, source, chart);
  const kinds = subject === undefined ? [] : kindsFor(subject, source);
  const first = subject && kinds.find((each) => diagramForms[each].isFirstFor?.(subject, source));
  const [kind] = [preferred, step?.show, first, ...kinds].flatMap((wanted) =>
    kinds.filter((each) => each === wanted),
  );
  if (kind !== undefined) return { ...(await drawDiagram(kind, subject, source, option)), kinds };
  return step && viewOfStep(step, whole, request);
}

async function viewOfStep(
  { show, needsSubject, subject, named, chart }: ResolvedDiagram,
  whole: DiagramSource,
  { chart: choice, option }: DiagramRequest,
): Promise<DiagramView> {
  const existing = subject && subjectOf(subject.uid ?? `${subject.kind}/${subject.name}`, whole);
  const mayBeMissing = show === 'statechart' || diagramForms[show].acceptsMissingSubject;
  const found = existing ?? (mayBeMissing ? named : undefined);
  if (needsSubject && !diagramSubjects[show].includes(found?.kind ?? ''))
    return { kind: show, kinds: [show] };
  const source = sourceFor(found, whole);
  if (show !== 'statechart') return drawDiagram(show, found, source, option);
  // A lesson is about the learner's own requests.
  return chartView(found, source, { isOwnOnly: true, ...choice, chart: choice?.chart ?? chart });
}

const chartView = async (...given: Parameters<typeof statechartOf>): Promise<DiagramView> => ({
  kind: 'statechart',
  kinds: ['statechart'],
  data: await statechartOf(...given),
});

export async function drawDiagram(
  kind: DiagramFormName,
  subject: DiagramSubject | undefined,
  world: DiagramSource,
  option?: string,
): Promise<DiagramView> {
  const { observer, now } = world;
  const drawing = await diagramForms[kind].draw({
    subject,
    option,
    world,
    observer,
    objects: subject?.object ? [subject.object] : [],
    machines: [],
    fields: new Set(),
    path: undefined,
    changes: observer.changeLog.since(now, observer.clusterName),
    outlines: [],
    hidesCauses: false,
  });
  if (drawing === undefined) return { kind, kinds: [kind] };
  const { root, options, notes, problem } = drawing;
  const picture = { title: say(`title-${kind}`), root, links: [], moments: [] };
  return { kind, kinds: [kind], picture, options, notes, problem };
}

/** Returns a source with only the subject's cluster; without one, that of the current context. */
function sourceFor(
  subject: DiagramSubject | undefined,
  source: DiagramSource,
  choice?: ChartChoice,
): DiagramSource {
  const { definition, observer } = source;
  if (definition.clusters === undefined) return source;
  const cluster =
    observer.clusterOf(subject?.object?.metadata.uid ?? subject?.name ?? '') ??
    choice?.owner?.cluster ??
    contextOf(source)?.cluster;
  return inCluster(source, cluster);
}

export function subjectOf(key: string, { observer }: DiagramSource): DiagramSubject | undefined {
  const [type, name = '', part] = key.split('/');
  if (type === 'component' && part !== undefined) return { kind: part, name };
  if (type === 'component' || type === 'controller') return { kind: type, name };
  if (type === 'machine') {
    return part === undefined && observer.machines.has(name) ? { kind: type, name } : undefined;
  }
  const object = observer.objects.get(key);
  return object && { kind: object.kind, name: object.metadata.name, object };
}

const kindsFor = (subject: DiagramSubject, source: DiagramSource): DiagramFormName[] =>
  (Object.keys(diagramForms) as DiagramFormName[]).filter(
    (kind) =>
      diagramSubjects[kind].includes(subject.kind) && diagramForms[kind].appliesTo(subject, source),
  );
