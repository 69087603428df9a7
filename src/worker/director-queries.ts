/** The page's read-only queries about the shown time. None of them changes the history. */
import type { HomeFile } from '../lib/file-import.ts';
import { completeAt, filesAt, homeFilesOf, readFileAt } from '../views/queries/console-queries.ts';
import { editorSchema } from '../views/queries/editor-schema.ts';
import type { DirectorEnvironment } from './director-environment.ts';
import { queryDiagram } from '../views/diagrams/query.ts';
import type { DiagramRequest, DiagramView } from '../views/diagrams/types.ts';
import type { Engine } from './engine.ts';
import type { Completion, Inspection, StuckObject, InspectorSubject } from './protocol.ts';
import { inspect } from '../views/queries/inspect.ts';
import { findStuckObject } from '../views/queries/stuck.ts';

export abstract class Queries {
  abstract readonly environment: DirectorEnvironment;

  /** Returns the engine once any seek has finished. */
  protected abstract loadedEngine(): Promise<Engine | undefined>;

  async inspect(subject: InspectorSubject): Promise<Inspection | undefined> {
    const engine = await this.loadedEngine();
    return engine && inspect(engine, subject);
  }

  async diagram(request: DiagramRequest): Promise<DiagramView | undefined> {
    const engine = await this.loadedEngine();
    return engine && queryDiagram(engine, request);
  }

  async stuck(): Promise<StuckObject | undefined> {
    const engine = await this.loadedEngine();
    if (engine === undefined) return undefined;
    const { observer, epoch, now } = engine;
    return findStuckObject(observer.cluster, epoch + now, observer.definition.clusters);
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

  async homeFiles(): Promise<readonly HomeFile[]> {
    return homeFilesOf(await this.loadedEngine());
  }

  async readFile(path: string): Promise<string | undefined> {
    return readFileAt(await this.loadedEngine(), path);
  }

  async schema(): Promise<unknown> {
    return editorSchema(this.environment.descriptions());
  }
}
