/** What the page asks about the moment that is shown. Nothing of it changes history. */
import { completeAt, filesAt, readFileAt } from './at-moment.ts';
import { editorSchema } from './editor-schema.ts';
import type { Engine } from '../engine.ts';
import type { Completion, Inspection, StuckObject, InspectorSubject } from '../protocol.ts';
import { inspect } from './inspect.ts';
import { stuckIn } from './stuck.ts';

export abstract class Queries {
  /** The world, when it has arrived and nothing of its program is still to come. */
  protected abstract loadedEngine(): Promise<Engine | undefined>;

  async inspect(subject: InspectorSubject): Promise<Inspection | undefined> {
    const engine = await this.loadedEngine();
    return engine && inspect(engine, subject);
  }

  async stuck(): Promise<StuckObject | undefined> {
    const engine = await this.loadedEngine();
    return engine && stuckIn(engine.observer.cluster, engine.epoch + engine.now);
  }

  async complete(terminal: string, line: string, cursor: number): Promise<Completion> {
    return completeAt(await this.loadedEngine(), terminal, line, cursor);
  }

  async refusedIn(line: string): Promise<string | undefined> {
    return (await this.loadedEngine())?.lesson?.forbiddenCommandIn(line);
  }

  async files(): Promise<readonly string[]> {
    return filesAt(await this.loadedEngine());
  }

  async readFile(path: string): Promise<string | undefined> {
    return readFileAt(await this.loadedEngine(), path);
  }

  async schema(): Promise<unknown> {
    await this.loadedEngine();
    return editorSchema();
  }
}
