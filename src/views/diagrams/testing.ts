/** A test harness for diagrams: one world that runs commands. */
import type { TimelineEntry } from '../../session/timeline-entry.ts';
import type { Input } from '../../world/inputs/input.ts';
import { type WorldDefinition, worldByName } from '../../world/index.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import type { DiagramSubject } from './builder.ts';
import { subjectOf } from './query.ts';
import { finish } from '../../lib/work.ts';
import { ScriptedUser } from '../../session/scripted-user.ts';

export class DiagramHarness {
  readonly engine: InlineEngine;
  private readonly inputs: TimelineEntry[] = [];
  private readonly user = new ScriptedUser({
    now: () => this.engine.now,
    enter: (input) => void this.inputs.push({ at: this.engine.now + 1, input }),
    advance: (ms) => this.advance(ms),
    pollMs: 250,
  });

  constructor(world = 'three-nodes') {
    const definition = worldByName(world) as WorldDefinition;
    const { inputs } = this;
    this.engine = new InlineEngine({ definition, seed: 1, epoch: Date.UTC(2026, 0, 5), inputs });
    this.engine.onEntry = (entry) => this.user.handleEntry(entry);
    this.advance(definition.openAt);
  }

  advance(ms: number): void {
    this.engine.advance(this.engine.now + ms, unlimited);
  }

  /** Types command lines on the console, and waits for the prompt after each. */
  run(...lines: readonly string[]): void {
    for (const line of lines)
      if (finish(this.user.run(line, 300_000)) === undefined)
        throw new Error(`"${line}" did not finish`);
  }

  /** Gives the world an input, such as a fault or a visit in the browser. */
  give(input: Input): void {
    finish(this.user.enter(input));
    this.advance(1_000);
  }

  /** Applies a manifest that is written on one line, without single quotes. */
  apply(manifest: string): void {
    this.run(`echo '${manifest.replaceAll(/\s+/g, ' ')}' | kubectl apply -f -`);
  }

  /** Returns the key in the cluster view of `Pod/web` or `machine/worker-1`. */
  keyOf(target: string): string {
    const [kind = '', name] = target.split('/');
    const all = [...this.engine.observer.cluster.of(kind).values()];
    return all.find(({ metadata }) => metadata.name === name)?.metadata.uid ?? target;
  }

  /** Returns the subject that selecting a target gives. */
  subjectOf(target: string): DiagramSubject | undefined {
    return subjectOf(this.keyOf(target), this.engine);
  }
}
