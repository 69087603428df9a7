/** Names for a form with chosen fields. They were diagrams once, so `diagram` also takes them. */
import type { PictureSubject } from './subject.ts';

/** `of` applies if the lesson gives none. */
export type Preset = Pick<PictureSubject, 'form' | 'of' | 'fields' | 'path'>;

export const presets: Readonly<Record<string, Preset>> = {
  probes: {
    form: 'lanes',
    of: ['pods'],
    fields: ['commands', 'pods', 'probes', 'gaps'],
    path: 'recent',
  },
  autoscaler: {
    form: 'lanes',
    of: ['hpa'],
    fields: ['commands', 'autoscaler', 'ready', 'gaps'],
    path: 'history',
  },
};
