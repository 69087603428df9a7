/** Go's text/template on decoded JSON, as kubectl, crictl and CoreDNS use it. */
export { type ParsedTemplate, TemplateError, parseTemplate } from './parser.ts';
export { TemplateRunner } from './runner.ts';
