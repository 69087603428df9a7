/** The worker that reads a class list. The director's script is one file, so it cannot load libraries on demand. */
import '../builtins.ts';
import { expose } from 'comlink';
import { readClassList } from './read-class-list.ts';

const classListTasks = { readClassList };

export type ClassListTasks = typeof classListTasks;

expose(classListTasks);
// Tells the page that the script has loaded. Comlink ignores this message.
postMessage(true);
