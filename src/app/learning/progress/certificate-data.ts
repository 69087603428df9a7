/** The data that a certificate shows. */
import type { LessonModule } from '../../../worker/protocol.ts';

export interface Certificate {
  readonly module: LessonModule;
  /** Ids of the steps that the lesson had when it was taken. */
  readonly steps: readonly string[];
  readonly reached: readonly string[];
  readonly date: Date;
  /** From a verified file. Without it, the certificate is the learner's own and asks for the name. */
  readonly name?: string;
}
