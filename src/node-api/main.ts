import { callHost, evalScript, hooks, runJobs, promiseResult } from './engine.ts';
globalThis.log = (t) => callHost('write', 1, t + '\n');
hooks.onRejected = (p) => log('rejected ' + promiseResult(p));
hooks.onHandled = () => log('handled');
hooks.resolveModule = (s) => {
  if (s == 'bad') throw new Error('no such');
  return s;
};
hooks.loadModule = () => 'export default 4';
Error.prepareStackTrace = (e, s) =>
  e + s.slice(0, 2).map((c) => ` at ${c.getFileName()}:${c.getLineNumber()}`);
hooks.onEvent = (_, [{ code }]) => {
  try {
    evalScript(code, 'a.js');
    runJobs();
  } catch (e) {
    log(e.stack);
  }
  callHost('exit', 0);
};
