import { expect, it } from 'vitest';
import { opensEditor } from './editor-command.ts';

it.each([
  'vi',
  'k run a $do > p.yaml && vim p.yaml',
  'sudo -E /usr/bin/nano f',
  'sudo -e f',
  'KUBE_EDITOR="nano -l" k -n shop edit deploy web',
  'ssh -t worker-1 sudo vim f',
  'kubectl exec -it box -- vi f',
  '!vim',
])('%s opens an editor', (line) => expect(opensEditor(line)).toBe(true));

it.each(['apt install vim', 'kubectl config view', 'export EDITOR=vim', 'man vi', 'vim f\n:wq'])(
  '%s leaves no editor open',
  (line) => expect(opensEditor(line)).toBe(false),
);
