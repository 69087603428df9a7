/** A simulated cluster with the page's model of it. */
import { buildGraph } from '../../src/scene/application/build-graph.ts';
import type { ApplicationGraph } from '../../src/scene/application/graph.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';

export class ApplicationCluster extends DiagramHarness {
  readonly model = emptyModel();

  graph(marksProblems = true, opened: readonly string[] = []): ApplicationGraph {
    const { observer, now } = this.engine;
    do applyUpdate(this.model, observer.update(now, this.model.version === 0));
    while (observer.hasMore);
    return buildGraph(this.model, { marksProblems, opened: new Set(opened) });
  }

  create(kind: string, name: string, spec: object, apiVersion = 'v1'): void {
    this.apply(JSON.stringify({ apiVersion, kind, metadata: { name }, spec }));
  }
}
