import '../../../worker/builtins.ts';
import '../../../worker/editor-yaml.ts';
import 'monaco-yaml/yaml.worker.js';
