/** The SQL of MySQL and PostgreSQL that is not simulated. It tells a gap from a mistake. */
import { anyWordOf, type LanguageSubset, wordsOf } from '../../../lib/language-subset.ts';

export interface RealSql {
  readonly subset: LanguageSubset;
  /** The first words of the statements that are not simulated. */
  readonly statements: RegExp;
  /** The words after CREATE or DROP that are not simulated. */
  readonly objects: RegExp;
  /** The words after SHOW. */
  readonly shown: RegExp;
  readonly functions: RegExp;
}

const oneOf = (patterns: string): RegExp => new RegExp(`^(?:${wordsOf(patterns).join('|')})$`, 'i');

const keywords =
  wordsOf(`select from where order group limit insert into values update delete create
  table database drop primary default null having join like between distinct exists show tables databases
  privileges`);

/** The words that may go on where the parser expects something else. */
const clauseWords = `add all any array as at cascade case character check collate constraint cross cube
  current_time deferrable default distinct escape except exists false fetch filter for foreign full generated
  having ilike inner intersect interval into is join lateral left like limit localtime localtimestamp natural
  nulls offset on only over partition recursive restrict returning right rollup select set some tablesample
  true union unknown using window with within without work`;

/** The constructs that may stop the parser at a later word. `§` stands for a string's characters. */
const constructs = [
  // Subqueries, and comparisons of rows.
  /\(\s*select\b|^\s*\(|\)\s*(?:=|in)\s*\(/,
  /\b(?:cast|convert|extract|overlay|position|substring|trim|\w+_agg|group_concat)\s*\(/,
  // Literals and operators.
  /\b(?:date|time|timestamp) *§+|\b[bexn]§+|\b0x[\da-f]+/,
  /->>?|[@<][>@]|<<|>>|<=>|:=|::\w+ *(?:[([]|precision)|\w\.\*|\bis distinct\b/,
  // Statements with several tables, an alias, an order or an empty list.
  /^\s*(?:drop|truncate)\b[^,]*,|^\s*update +[\w.]+(?: *,| +\w+ +set\b)|^\s*delete +\w+ +from\b/,
  /^\s*update\b.*\bfrom\b|^\s*(?:update|delete)\b.*\border by\b|^\s*desc(?:ribe)? +[\w.]+ +\S+/,
  /^\s*(?:insert into|create table) +\w+ *\(\)|\bkey *\w* *\([\w ,]+ (?:asc|desc)\b/,
];

/** @param signs and `words` are what only this server allows where the parser stops. */
function subsetOf(
  language: string,
  literals: RegExp,
  signs: string,
  words: string,
): LanguageSubset {
  const atStop = [
    signs,
    anyWordOf('array case default exists interval'),
    // A comma before a clause is a mistake.
    String.raw`(?<!,\s{0,20})${anyWordOf(`${clauseWords} ${words}`)}`,
    // A qualified name, or a name with arguments.
    String.raw`(?<=\w ?)(?<!\b(?:table|into|from|values) ?)[.(]`,
  ];
  return {
    language,
    literals,
    keywords,
    lacking: new RegExp(constructs.map(({ source }) => source).join('|'), 'i'),
    lackingAtStop: new RegExp(atStop.join('|'), 'iy'),
  };
}

const statements = `alter analyze call comment deallocate do execute explain lock prepare release reset rollback
  savepoint set start table values with`;

const objects = `event function index or procedure role schema sequence server tablespace temporary trigger
  unique user view`;

const functions = `abs acos ascii asin atan2? bit_(and|or|xor|length) cast ceil(ing)? char(acter)?_length concat_ws cos
  cot cume_dist current_\\w+ date degrees dense_rank exp first_value floor format greatest lag last_value lead
  least left ln localtime(stamp)? log(10|2)? lpad ltrim md5 mod nth_value ntile nullif octet_length
  percent_rank pi pow(er)? radians rank regexp_\\w+ repeat replace reverse right row row_number rpad rtrim
  session_user sign sin sqrt st_\\w+ stddev(_pop|_samp)? substr(ing)? system_user tan time timestamp trim user
  var_(pop|samp) variance jsonb?_\\w+`;

export const realMysql: RealSql = {
  subset: subsetOf(
    'MySQL',
    /'(?:''|\\.|[^'\\])*'|"(?:""|\\.|[^"\\])*"|`[^`]*`|--[^\n]*|#[^\n]*|\/\*[^]*?\*\//g,
    '[&|^~!+]',
    `against binary charset delayed div force high_priority ignore invisible key lock low_priority member mod
    quick regexp rlike serial signed sounds sql_\\w+ srid stored straight_join use virtual xor zerofill`,
  ),
  statements:
    oneOf(`${statements} binlog cache change check checksum clone flush get handler help import install
    kill load optimize purge rename repair replace restart shutdown signal stop uninstall unlock xa`),
  objects: oneOf(`${objects} algorithm definer fulltext logfile resource spatial sql undo`),
  shown:
    oneOf(`binary binlog char character charset collation columns count create engines? errors events extended
    fields full function index(es)? keys master open plugins privileges procedure processlist profiles? relaylog
    replicas? schemas session slave status storage triggers variables warnings`),
  functions:
    oneOf(`${functions} (add|sub)(date|time) aes_\\w+ any_value benchmark bin bin_to_uuid bit_count char charset
    collation compress conv convert_tz crc32 curtime date_(add|format|sub) datediff day(name|of\\w+)? elt field
    find_in_set found_rows from_(base64|days|unixtime) get_(format|lock) group_concat hex hour if ifnull inet6?_\\w+
    insert instr is_\\w+ isnull last_(day|insert_id) lcase load_file locate make(date|time|_set) match microsecond mid
    minute month(name)? oct ord password period_\\w+ quarter quote rand random_bytes release_lock row_count schema
    sec_to_time second sha[12]? sleep soundex space std str_to_date strcmp substring_index sysdate
    time(_format|_to_sec|diff|stampadd|stampdiff) to_(base64|days|seconds) truncate ucase uncompress unhex
    unix_timestamp utc_\\w+ uuid(_short|_to_bin)? week(day|ofyear)? year(week)?`),
};

export const realPostgres: RealSql = {
  subset: subsetOf(
    'PostgreSQL',
    /'(?:''|[^'])*'|"(?:""|[^"])*"|--[^\n]*|\/\*[^]*?\*\//g,
    '[&|^~!+[$?]',
    'concurrently inherits isnull isolation notnull overlaps overriding restart similar symmetric transaction',
  ),
  statements:
    oneOf(`${statements} abort checkpoint close cluster copy declare discard end fetch import listen load merge
    move notify reassign refresh reindex security unlisten vacuum`),
  objects:
    oneOf(`${objects} access aggregate cast collation constraint conversion domain extension foreign global group
    language local materialized operator owned policy publication recursive rule statistics subscription temp text
    type unlogged`),
  shown:
    oneOf(`\\w+[_.]\\w* all autovacuum bonjour datestyle fsync geqo intervalstyle jit port role session ssl time
    timezone transaction`),
  functions:
    oneOf(`${functions} (pg|inet|array|txid|has|lo|make|to|ts|uuid|bool|percentile|string|xml)_\\w+ age btrim
    cardinality cbrt chr clock_timestamp convert_(from|to) crypt currval date_(bin|part|trunc) decode digest div encode
    every gen_\\w+ generate_\\w+ host initcap lastval mode nextval quote_\\w+ random row_to_json set_config setval
    sha\\d+ split_part starts_with statement_timestamp strpos timeofday timezone transaction_timestamp translate
    trunc unnest width_bucket`),
};
