/** Chooses the diagram for the selection or the lesson's step, and builds it. */
import { diagramSubjects, type ResolvedDiagram } from '../../lesson/diagram-subjects.ts';
import type { DiagramKind } from '../../lesson/lesson.ts';
import { inCluster } from '../observed-world.ts';
import { contextOf } from '../queries/current-context.ts';
import type { DiagramSource, DiagramSubject } from './builder.ts';
import { builders } from './index.ts';
import type { ChartChoice, DiagramRequest, DiagramView } from './types.ts';

/** Returns the selection's diagram, else the step's, else undefined. */
export async function queryDiagram(
  whole: DiagramSource,
  { selected, preferred, chart }: DiagramRequest,
): Promise<DiagramView | undefined> {
  const { now } = whole;
  const step = whole.lesson?.diagram;
  const subject = selected === undefined ? undefined : subjectOf(selected, whole);
  const engine = sourceFor(subject, whole, chart);
  if (preferred === 'statechart') {
    const data = await builders.statechart.build(subject, engine, chart);
    return { kind: preferred, kinds: [preferred], now, data };
  }
  const kinds = subject === undefined ? [] : kindsFor(subject, engine);
  const first = subject && kinds.find((each) => builders[each].isFirstFor?.(subject, engine));
  const kind = [preferred, step?.show, first, ...kinds].find(
    (each) => each && kinds.includes(each),
  );
  if (kind !== undefined) {
    const data = await builders[kind].build(subject, engine);
    return { kind, kinds, now, data };
  }
  if (step === undefined) return undefined;
  const data = await buildForStep(step, whole, chart);
  return { kind: step.show, kinds: [step.show], now, data };
}

function buildForStep(
  { show, needsSubject, subject, named, chart }: ResolvedDiagram,
  source: DiagramSource,
  choice: ChartChoice | undefined,
) {
  const builder = builders[show];
  if (!needsSubject) return builder.build(undefined, sourceFor(undefined, source));
  const existing = subject && subjectOf(subject.uid ?? `${subject.kind}/${subject.name}`, source);
  const found = existing ?? (builder.acceptsMissingSubject && named);
  if (found === undefined || !diagramSubjects[show].includes(found.kind)) return undefined;
  // A lesson is about the learner's own requests.
  return builder.build(found, sourceFor(found, source), {
    isOwnOnly: true,
    ...choice,
    chart: choice?.chart ?? chart,
  });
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

function subjectOf(key: string, { observer }: DiagramSource): DiagramSubject | undefined {
  const [type, name = '', part] = key.split('/');
  if (type === 'component' && part !== undefined) return { kind: part, name };
  if (type === 'component' || type === 'controller') return { kind: type, name };
  if (type === 'machine') {
    return part === undefined && observer.machines.has(name) ? { kind: type, name } : undefined;
  }
  const object = observer.objects.get(key);
  return object && { kind: object.kind, name: object.metadata.name, object };
}

const kindsFor = (subject: DiagramSubject, source: DiagramSource): DiagramKind[] =>
  (Object.keys(builders) as DiagramKind[]).filter(
    (kind) =>
      diagramSubjects[kind].includes(subject.kind) && builders[kind].appliesTo(subject, source),
  );
