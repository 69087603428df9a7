/** A simulated cluster with the page's model of it. */
import { buildGraph } from '../../src/scene/application/build-graph.ts';
import type { ApplicationGraph } from '../../src/scene/application/graph.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { diagnose } from '../../src/views/diagnosis/diagnose.ts';
import type { Diagnosis } from '../../src/views/diagnosis/diagnosis.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';

export class ApplicationCluster extends DiagramHarness {
  readonly model = emptyModel();

  graph(
    allowsExtras = true,
    opened: readonly string[] = [],
    diagnoses: readonly Diagnosis[] = [],
  ): ApplicationGraph {
    const { observer, now } = this.engine;
    do applyUpdate(this.model, observer.update(now, this.model.version === 0));
    while (observer.hasMore);
    return buildGraph(this.model, { diagnoses, allowsExtras, opened: new Set(opened) });
  }

  async markedGraph(opened: readonly string[] = []): Promise<ApplicationGraph> {
    const causes = await diagnose(this.engine);
    return this.graph(
      true,
      opened,
      causes.filter(({ mayBeIntended }) => !mayBeIntended),
    );
  }

  create(kind: string, name: string, spec: object, apiVersion = 'v1'): void {
    this.apply(JSON.stringify({ apiVersion, kind, metadata: { name }, spec }));
  }
}
