/** jq's builtins that are defined in jq itself. */
import type { Definition } from './filter.ts';
import { parseDefinitions } from './parser.ts';

const text = `
def recurse: recurse(.[]?);
def recurse(f; c): recurse(f | select(c));
def select(f): if f then . else empty end;
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type | . == "array" or . == "object");
def scalars: select(type | . != "array" and . != "object");
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def to_entries: [keys_unsorted[] as $k | {key: $k, value: .[$k]}];
def from_entries: [.[] | [((if type == "object" then (if has("key") then .key elif has("k") then .k elif has("name") then .name elif has("Name") then .Name else .Key end) else . end) | if type == "string" then . else tojson end), if type == "object" then (if has("value") then .value elif has("v") then .v else .Value end) else null end]] | __entries;
def with_entries(f): to_entries | map(f) | from_entries;
def add(f): [f] | add;
def any: reduce .[] as $x (false; . or $x);
def any(f): reduce (.[] | f) as $x (false; . or $x);
def any(g; f): reduce (g | f) as $x (false; . or $x);
def all: reduce .[] as $x (true; . and $x);
def all(f): reduce (.[] | f) as $x (true; . and $x);
def all(g; f): reduce (g | f) as $x (true; . and $x);
def isempty(g): first((g | false), true);
def del(f): delpaths([path(f)]);
def paths: path(..) | select(length > 0);
def paths(f): path(.. | select(f)) | select(length > 0);
def leaf_paths: paths(scalars);
def pick(f): . as $all | reduce path(f) as $p (null; setpath($p; $all | getpath($p)));
def first: .[0];
def last: .[-1];
def last(f): reduce f as $x (null; $x);
def nth($n): .[$n];
def nth($n; f): last(limit($n + 1; f));
def until(c; f): {next: .} | recurse(select(has("next")).next | if c then {last: .} else {next: f} end) | select(has("last")).last;
def while(c; f): select(c) | recurse(f | select(c));
def repeat(f): f | recurse(f);
def range($n): range(0; $n; 1);
def range($from; $to): range($from; $to; 1);
def range($from; $to; $by): __range($from; $to; $by);
def in(o): . as $k | o | has($k);
def inside(o): . as $x | o | contains($x);
def sort_by(f): [.[] | {k: [f], v: .}] | __sorted | map(.v);
def group_by(f): [.[] | {k: [f], v: .}] | __grouped;
def unique_by(f): group_by(f) | map(.[0]);
def unique: unique_by(.);
def min_by(f): sort_by(f) | .[0];
def max_by(f): reduce sort_by(f)[] as $x (null; $x);
def min: min_by(.);
def max: max_by(.);
def walk(f): def w: if type == "object" then map_values(w) elif type == "array" then map(w) else . end | f; w;
def join($s): [.[] | if . == null then "" elif type == "string" then . else tojson end] | __joined($s);
def match($re): match($re; null);
def match($re; $flags): __match($re; $flags)[];
def test($re): test($re; null);
def test($re; $flags): __match($re; $flags) | length > 0;
def capture($re): capture($re; null);
def capture($re; $flags): match($re; $flags) | [.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries;
def scan($re): scan($re; null);
def scan($re; $flags): match($re; "g" + $flags) | if (.captures | length) > 0 then [.captures[].string] else .string end;
def splits($re): splits($re; null);
def splits($re; $flags): split($re; $flags)[];
def sub($re; f): sub($re; f; "");
def sub($re; f; $flags): . as $in | (reduce match($re; $flags) as $m ({at: 0, out: ""}; . as $s | $m | ([.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries | f) as $new | {at: ($m.offset + $m.length), out: ($s.out + $in[$s.at:$m.offset] + $new)})) | .out + $in[.at:];
def gsub($re; f): sub($re; f; "g");
def gsub($re; f; $flags): sub($re; f; $flags + "g");
def ascii: [.] | implode;
def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdate: fromdateiso8601;
def todateiso8601: todate;
def date: todate;
def finites: select(isinfinite or isnan | not);
def index($x): indices($x) | .[0];
def rindex($x): indices($x) | .[-1:][0];
def IN(s): any(s == .; .);
def IN(src; s): any(src == s; .);
def INDEX(f): [.[] | [(f | if type == "string" then . else tojson end), .]] | __entries;
def debug: .;
def halt_error: error;
`;

let known: ReadonlyMap<string, Definition> | undefined;

/** Returns the definitions by `name/arity`. They are parsed on first use. */
export const prelude = (): ReadonlyMap<string, Definition> =>
  (known ??= new Map(
    parseDefinitions(text).map((one) => [`${one.name}/${one.params.length}`, one]),
  ));
