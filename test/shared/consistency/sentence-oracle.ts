import type { Operation } from '#shared/consistency/history.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/util/json.ts'

/**
 * The input for checking a witness's sentence against the whole history. The check parses the sentence, shares no code
 * with the anomaly detectors, and uses only real-time order. It supports single-object histories without keys or times,
 * whose strings are too short to be abbreviated.
 */
interface SentenceContext {
  operations: readonly Operation[]
  init: Json
  witness: Witness
}

const text = (value: Json | undefined): string => JSON.stringify(value ?? null)
const endOf = ({ status, ret }: Operation): number => (status === 'ok' ? ret! : Infinity)
const pairOf = ({ arg }: Operation): readonly [Json, Json] => arg as readonly [Json, Json]
/** Returns the JSON text of the value that the operation may have written, or null. */
const writtenBy = (op: Operation): string | null =>
  op.f === 'write' || op.f === 'put'
    ? text(op.arg)
    : op.f === 'cas' && op.result !== false && text(pairOf(op)[0]) !== text(pairOf(op)[1])
      ? text(pairOf(op)[1])
      : null
const observedBy = (op: Operation): string => text(op.f === 'cas' ? pairOf(op)[0] : op.result)
const heldAfter = (op: Operation): string => writtenBy(op) ?? observedBy(op)
const parseCount = (phrase: string): number =>
  phrase === 'once' || phrase === 'one' ? 1 : phrase === 'twice' ? 2 : Number.parseInt(phrase, 10)
const counterDelta = ({ f, arg }: Operation): number =>
  f === 'read' ? 0 : f === 'increment' ? Number(arg ?? 1) : -Number(arg ?? 1)

/** Returns the completed operations that match a clause such as `client 3 read 4`. */
function matchClause({ operations }: SentenceContext, clause: string): readonly Operation[] {
  const describe = (op: Operation): string => {
    switch (op.f) {
      case 'read':
        return `read ${text(op.result)}`
      case 'get':
        return `got ${text(op.result)}`
      case 'write':
        return `wrote ${text(op.arg)}`
      case 'put':
        return `put ${text(op.arg)}`
      case 'cas':
        return `${op.result === true ? 'did' : 'was refused'} a compare-and-set from ${text(pairOf(op)[0])} to ${text(pairOf(op)[1])}`
      case 'propose':
        return `proposed ${text(op.arg)} and got ${text(op.result)}`
      case 'acquire':
      case 'release':
        return `${op.f}d the lock${op.arg === null || op.arg === op.client ? '' : ` for ${text(op.arg)}`}`
      default:
        return op.f === 'dequeue' ? (op.result === null ? 'found the queue empty' : `dequeued ${text(op.result)}`) : ''
    }
  }
  return operations.filter(
    op => op.status === 'ok' && clause.toLowerCase() === `client ${op.client} ${describe(op)}`.toLowerCase(),
  )
}

/** Returns the completed operations that match a phrase such as `client 3's write of 4`. */
const matchNounPhrase = ({ operations }: SentenceContext, phrase: string): readonly Operation[] =>
  operations.filter(
    op =>
      op.status === 'ok' &&
      phrase.toLowerCase() ===
        `client ${op.client}'s ${op.f === 'cas' ? `compare-and-set to ${text(pairOf(op)[1])}` : `${op.f} of ${text(op.arg)}`}`.toLowerCase(),
  )

const writersOf = ({ operations }: SentenceContext, value: string): readonly Operation[] =>
  operations.filter(op => writtenBy(op) === value)

/** Returns whether the register can hold `value` at `until`, if it held one of `start` when `first` took effect. */
function canHold(
  { operations }: SentenceContext,
  value: string,
  start: readonly string[],
  first: Operation,
  until: Operation,
): boolean {
  // The earliest position at which each value can be present. A compare-and-set that returned before then cannot have
  // found it.
  const earliest = new Map(start.map(held => [held, -Infinity]))
  const since = (held: string): number => earliest.get(held) ?? Infinity
  for (let changed = true; changed;) {
    changed = false
    for (const op of operations) {
      const written = writtenBy(op)
      if (written === null || op === first || op === until || endOf(op) < first.call || op.call > until.ret!) continue
      const position = op.f === 'cas' ? Math.max(op.call, since(observedBy(op))) : op.call
      if (position > endOf(op) || position >= since(written)) continue
      earliest.set(written, position)
      changed = true
    }
  }
  return earliest.has(value)
}

/** Returns the writer of `value` that ends last, among those called before `until` returned. */
const lastWriter = (context: SentenceContext, value: string, until: Operation): Operation | undefined =>
  writersOf(context, value)
    .filter(op => op !== until && op.call < until.ret!)
    .toSorted((a, b) => endOf(a) - endOf(b))
    .at(-1)

function canBuild(wanted: string, operations: readonly Operation[], start: Json): boolean {
  const built = new Set<string>()
  const open = [String(start), ...operations.filter(({ f }) => f === 'put').map(({ arg }) => String(arg))]
  for (let now = open.pop(); now !== undefined; now = open.pop()) {
    if (built.has(now) || !wanted.startsWith(now)) continue
    built.add(now)
    for (const { f, arg } of operations) if (f === 'append') open.push(now + String(arg))
  }
  return built.has(wanted)
}

/** Returns whether a put between `first` and `get` can explain the result of `get`. */
const putExplains = ({ operations }: SentenceContext, first: Operation, get: Operation): boolean =>
  operations.some(
    put =>
      put.f === 'put' &&
      String(get.result).startsWith(String(put.arg)) &&
      put.call < get.ret! &&
      endOf(put) > first.call,
  )

/** Returns the bounds of a counter at `read`, if it held `start` when `first` took effect. */
function counterBounds(
  { operations }: SentenceContext,
  start: number,
  first: Operation | null,
  read: Operation,
): readonly [min: number, max: number] {
  let min = start
  let max = start
  for (const op of operations) {
    if (op.call > read.ret! || (first !== null && endOf(op) < first.call)) continue
    const by = counterDelta(op)
    const must = endOf(op) < read.call && (first === null || op.call > first.ret!)
    min += must ? by : Math.min(0, by)
    max += must ? by : Math.max(0, by)
  }
  return [min, max]
}

/** Returns the history's `f` operations that appear as completed in the witness. */
const witnessOps = ({ operations, witness }: SentenceContext, f: string): readonly Operation[] =>
  operations.filter(op => op.f === f && witness.operations.some(({ id, status }) => id === op.id && status === 'ok'))

type MatchGroups = readonly string[]
const somePair = (
  first: readonly Operation[],
  second: readonly Operation[],
  predicate: (a: Operation, b: Operation) => boolean,
): boolean => first.some(a => second.some(b => a !== b && predicate(a, b)))
const someOrderedPair = (
  first: readonly Operation[],
  second: readonly Operation[],
  predicate: (a: Operation, b: Operation) => boolean,
): boolean => somePair(first, second, (a, b) => a.ret! < b.call && predicate(a, b))
const lastBy = (
  client: string | undefined,
  last: Operation | undefined,
  predicate: (last: Operation) => boolean,
): boolean => last !== undefined && String(last.client) === client && predicate(last)

function someChain(
  chain: readonly (readonly Operation[])[],
  predicate: (first: Operation, last: Operation) => boolean,
): boolean {
  const go = (position: number, first: Operation | null, last: Operation | null): boolean =>
    position === chain.length
      ? predicate(first!, last!)
      : chain[position]!.some(op => (last === null || last.ret! < op.call) && go(position + 1, first ?? op, op))
  return go(0, null, null)
}

function hasSurplus(context: SentenceContext, op: Operation, groups: MatchGroups): boolean {
  const { operations } = context
  const items = witnessOps(context, 'enqueue')
  const [, , , value, max] = groups
  const takers = operations.filter(
    other =>
      other !== op &&
      other.f === 'dequeue' &&
      other.call < op.ret! &&
      (other.result === undefined || items.some(({ arg }) => text(arg) === text(other.result))),
  )
  const later = operations.filter(({ f, arg }) => f === 'enqueue' && text(arg) === value)
  return (
    items.length > takers.length &&
    takers.length <= (max === undefined ? 0 : parseCount(max)) &&
    items.every(({ ret }) => (value === undefined ? ret! < op.call : later.every(({ call }) => ret! < call)))
  )
}

/** Returns the reads that match a clause such as `client 3 read the set with 4 and without 5`. */
const setReads = ({ operations }: SentenceContext, clause: string): readonly Operation[] =>
  operations.filter(
    ({ client, result }) =>
      Array.isArray(result) &&
      clause.includes(` ${client} read`) &&
      [...clause.matchAll(/with(out)? (\d+)/g)].every(([, out, v]) => result.includes(Number(v)) !== Boolean(out)),
  )
const addsOf = ({ operations }: SentenceContext, v: string): readonly Operation[] =>
  operations.filter(({ arg }) => text(arg) === v)

const SET = '(client \\d+ read the set [^,]*)'
const V = '(null|-?\\d+|"[^"]*"|\\[[^\\]]*\\])'
const T = '(once|twice|\\d+ times)'
const sentenceRules: readonly (readonly [
  pattern: string,
  holds: (context: SentenceContext, groups: MatchGroups) => boolean,
])[] = [
  [
    '(.*), but (.*)\\. The value can be set only once',
    (context, [, a, b]) =>
      matchClause(context, a!).some(first =>
        matchClause(context, b!).some(second => new Set([first, second].map(observedBy).concat('null')).size === 3),
      ),
  ],
  [
    `(.*), but nobody had written ${V}`,
    (context, [, a, v]) =>
      matchClause(context, a!).some(
        read => text(context.init) !== v && writersOf(context, v!).every(op => op === read || op.call > read.ret!),
      ),
  ],
  [
    `(.*) before anybody began to write ${V}: the first to do so was client (\\d+)`,
    (context, [, a, v, client]) =>
      matchClause(context, a!).some(
        read =>
          text(context.init) !== v &&
          writersOf(context, v!).every(op => op === read || op.call > read.ret!) &&
          String(writersOf(context, v!).toSorted((x, y) => x.call - y.call)[0]?.client) === client,
      ),
  ],
  [
    `(.*), but (client.*) had completed by then, and nobody can have written ${V} after it`,
    (context, [, b, a, v]) =>
      someOrderedPair(
        matchNounPhrase(context, a!),
        matchClause(context, b!),
        (write, read) => !canHold(context, v!, [heldAfter(write)], write, read),
      ),
  ],
  [
    `(.*), but (client.*) had completed by then, and ${V} had last been written before it, by client (\\d+)`,
    (context, [, b, a, v, client]) =>
      someOrderedPair(matchNounPhrase(context, a!), matchClause(context, b!), (write, read) =>
        lastBy(client, lastWriter(context, v!, read), last => endOf(last) < write.call),
      ),
  ],
  [
    `(.*), so it did not hold ${V}; and after that (.*), but nobody can have written ${V} in between`,
    (context, [, a, v, b]) =>
      someOrderedPair(
        matchClause(context, a!),
        matchClause(context, b!),
        (refused, observer) =>
          !canHold(
            context,
            v!,
            [
              text(context.init),
              ...context.operations.flatMap(op => (op.call < refused.ret! ? (writtenBy(op) ?? []) : [])),
            ].filter(state => state !== v),
            refused,
            observer,
          ),
      ),
  ],
  [
    `(.*), and after that (.*), but nobody can have written ${V} in between`,
    (context, [, a, b, v]) =>
      someOrderedPair(
        matchClause(context, a!),
        matchClause(context, b!),
        (first, last) => !canHold(context, v!, [heldAfter(first)], first, last),
      ),
  ],
  [
    `(.*), and after that (.*), but ${V} had last been written before client \\d+ asked, by client (\\d+)`,
    (context, [, a, b, v, client]) =>
      someOrderedPair(matchClause(context, a!), matchClause(context, b!), (first, read) =>
        lastBy(client, lastWriter(context, v!, read), last => endOf(last) < first.call),
      ),
  ],
  [
    `(.*), and after that (.*), but ${V} had last been written before anybody began to write ${V}, by client (\\d+)`,
    (context, [, a, b, v, newer, client]) =>
      someOrderedPair(matchClause(context, a!), matchClause(context, b!), (first, read) =>
        lastBy(
          client,
          lastWriter(context, v!, read),
          last =>
            observedBy(first) === newer &&
            text(context.init) !== newer &&
            writersOf(context, newer!).every(({ call }) => endOf(last) < call),
        ),
      ),
  ],
  [
    `(.*), but nobody can have written ${V} in that time`,
    (context, [, a, v]) =>
      someChain(
        a!.split(', then ').map(clause => matchClause(context, clause)),
        (first, last) => writersOf(context, v!).every(op => op.call > last.ret! || endOf(op) < first.call),
      ),
  ],
  [
    `(.*), but ${V} can have been written only ${T} (by then|in that time)`,
    (context, [, a, v, countText, when]) =>
      someChain(
        a!.split(', then ').map(clause => matchClause(context, clause)),
        (first, last) =>
          writersOf(context, v!).filter(op => op.call < last.ret! && (when === 'by then' || endOf(op) > first.call))
            .length <= parseCount(countText!),
      ),
  ],
  [
    `(.*) and (client .*), but no write can have changed the value between the two`,
    (context, [, a, b]) =>
      somePair(
        matchClause(context, a!),
        matchClause(context, b!),
        (op, other) =>
          (other.ret! < op.call || !canHold(context, observedBy(other), [heldAfter(op)], op, other)) &&
          (op.ret! < other.call || !canHold(context, observedBy(op), [heldAfter(other)], other, op)),
      ),
  ],
  [
    `(\\d+) compare-and-sets from ${V} were done, by .*, but (?:nobody can have written ${V}|${V} was written only ${T}) (in between|by then)`,
    (context, [, countText, v, , , written, when]) => {
      const taking = witnessOps(context, 'cas').filter(op => op.result === true && observedBy(op) === v)
      const end = Math.max(...taking.map(endOf))
      const writeCount = writersOf(context, v!).filter(
        op => op.call < end && (when === 'by then' || !taking.every(({ call }) => endOf(op) < call)),
      ).length
      return (
        taking.length === Number(countText) &&
        writeCount <= (written === undefined ? 0 : parseCount(written)) &&
        (when === 'in between' || text(context.init) !== v)
      )
    },
  ],
  [
    `(.*), though it held ${V}, the initial value, all the time`,
    (context, [, a, v]) =>
      matchClause(context, a!).some(
        refused =>
          text(context.init) === v &&
          context.operations.every(op => writtenBy(op) === null || writtenBy(op) === v || op.call > refused.ret!),
      ),
  ],
  [
    `(.*), and after that (.*), though it held ${V} all the time: nobody can have changed it in between`,
    (context, [, a, b, v]) =>
      someOrderedPair(
        matchClause(context, a!),
        matchClause(context, b!),
        (first, refused) =>
          heldAfter(first) === v &&
          context.operations.every(
            op =>
              op === first ||
              writtenBy(op) === null ||
              writtenBy(op) === v ||
              op.call > refused.ret! ||
              endOf(op) < first.call,
          ),
      ),
  ],
  [
    '(.*), but the puts and appends up to then cannot produce that text',
    (context, [, a]) =>
      matchClause(context, a!).some(
        get =>
          !canBuild(
            String(get.result),
            context.operations.filter(({ call }) => call < get.ret!),
            context.init,
          ),
      ),
  ],
  [
    `(.*) before client (\\d+) began to (put|append) ${V}, without which there is no such text`,
    (context, [, a, client, f, v]) =>
      matchClause(context, a!).some(get => {
        const later = context.operations.filter(op => op.f === f && text(op.arg) === v && op.call > get.ret!)
        return (
          later.some(op => String(op.client) === client) &&
          !canBuild(
            String(get.result),
            context.operations.filter(op => !later.includes(op)),
            context.init,
          )
        )
      }),
  ],
  [
    `(.*) had completed before client (\\d+) asked for the text, but the answer ${V} lacks it, and no put in between explains that`,
    (context, [, a, client, v]) =>
      someOrderedPair(
        matchNounPhrase(context, a!),
        matchClause(context, `client ${client} got ${v}`),
        (append, get) => !String(get.result).includes(String(append.arg)) && !putExplains(context, append, get),
      ),
  ],
  [
    '(.*), and after that (.*), which does not begin with the earlier text, and no put in between explains that',
    (context, [, a, b]) =>
      someOrderedPair(
        matchClause(context, a!),
        matchClause(context, b!),
        (first, get) => !String(get.result).startsWith(String(first.result)) && !putExplains(context, first, get),
      ),
  ],
  [
    '(.*) and (client .*): neither is a prefix of the other, and no put in between explains that',
    (context, [, a, b]) =>
      somePair(
        matchClause(context, a!),
        matchClause(context, b!),
        (op, other) => !putExplains(context, op, other) && !putExplains(context, other, op),
      ),
  ],
  [
    '(.*) and (client .*), which extends it, but nobody can have appended the rest in between, and no put in between explains it',
    (context, [, a, b]) =>
      somePair(
        matchClause(context, a!),
        matchClause(context, b!),
        (op, get) =>
          !putExplains(context, op, get) &&
          !putExplains(context, get, op) &&
          !canBuild(
            String(get.result),
            context.operations.filter(
              append => append.f === 'append' && append.call < get.ret! && endOf(append) > op.call,
            ),
            op.result!,
          ),
      ),
  ],
  [
    '(.*), and after that client (\\d+) (?:acquir|releas)ed it (?:too|again), but nobody can have (releas|acquir)ed it in between',
    (context, [, a, client, other]) =>
      someOrderedPair(
        matchClause(context, a!),
        context.operations.filter(op => String(op.client) === client && op.status === 'ok' && op.f !== `${other}e`),
        (first, last) =>
          context.operations.every(op => op.f !== `${other}e` || op.call > last.ret! || endOf(op) < first.call),
      ),
  ],
  [
    '.* (?:both|twice) (?:acquir|releas)ed the lock, but nobody can have (releas|acquir)ed it in between',
    (context, [, other]) => {
      const both = witnessOps(context, other === 'releas' ? 'acquire' : 'release')
      const begin = Math.min(...both.map(({ call }) => call))
      const end = Math.max(...both.map(endOf))
      return (
        both.length === 2 && context.operations.every(op => op.f !== `${other}e` || op.call > end || endOf(op) < begin)
      )
    },
  ],
  [
    '(.*), but it was (locked|free) at the start and nobody had (releas|acquir)ed it yet',
    (context, [, a, state, other]) =>
      matchClause(context, a!).some(
        op =>
          context.init === (state === 'locked') &&
          context.operations.every(({ f, call }) => f !== `${other}e` || call > op.ret!),
      ),
  ],
  [
    `The lock was (?:(locked|free) at the start and )?(acquir|releas)ed ${T}, by .*, but (?:nobody can have (?:acquir|releas)ed it|can have been (?:acquir|releas)ed only ${T}) (by then|in between)`,
    (context, [, state, f, countText, max, when]) => {
      const done = witnessOps(context, `${f}e`)
      const begin = Math.min(...done.map(({ call }) => call))
      const end = Math.max(...done.map(endOf))
      const oppositeCount = context.operations.filter(
        op => op.f !== `${f}e` && op.call < end && (when === 'by then' || endOf(op) > begin),
      ).length
      return (
        done.length === parseCount(countText!) &&
        oppositeCount <= (max === undefined ? 0 : parseCount(max)) &&
        (state === undefined || context.init === (state === 'locked'))
      )
    },
  ],
  [
    '(client \\d+ read -?\\d+), but .*, the value was at (least|most) (-?\\d+)',
    (context, [, a, side, bound]) =>
      matchClause(context, a!).some(read => {
        const [min, max] = counterBounds(context, Number(context.init), null, read)
        return side === 'least'
          ? min >= Number(bound) && Number(read.result) < Number(bound)
          : max <= Number(bound) && Number(read.result) > Number(bound)
      }),
  ],
  [
    '(client \\d+ read -?\\d+), and after that (client \\d+ read -?\\d+), but .*, the value was at (least|most) (-?\\d+)',
    (context, [, a, b, side, bound]) =>
      someOrderedPair(matchClause(context, a!), matchClause(context, b!), (first, read) => {
        const [min, max] = counterBounds(context, Number(first.result), first, read)
        return side === 'least' ? min >= Number(bound) : max <= Number(bound)
      }),
  ],
  [
    `(.*), but nobody had enqueued ${V}`,
    (context, [, a, v]) =>
      matchClause(context, a!).some(taken =>
        context.operations.every(({ f, arg, call }) => f !== 'enqueue' || text(arg) !== v || call > taken.ret!),
      ),
  ],
  [
    '(.*) before anybody began to enqueue it: the first to do so was client (\\d+)',
    (context, [, a, client]) =>
      matchClause(context, a!).some(taken => {
        const all = context.operations
          .filter(({ f, arg }) => f === 'enqueue' && text(arg) === text(taken.result))
          .toSorted((x, y) => x.call - y.call)
        return all.every(({ call }) => call > taken.ret!) && String(all[0]?.client) === client
      }),
  ],
  [
    `${V} was dequeued ${T}, by .*, but was in the queue only ${T} by then`,
    (context, [, v, countText, max]) => {
      const taking = witnessOps(context, 'dequeue').filter(({ result }) => text(result) === v)
      const end = Math.max(...taking.map(endOf))
      const waited = (context.init as readonly Json[]).filter(value => text(value) === v).length
      return (
        taking.length === parseCount(countText!) &&
        waited +
          context.operations.filter(({ f, arg, call }) => f === 'enqueue' && text(arg) === v && call < end).length <=
          parseCount(max!)
      )
    },
  ],
  [
    `(.*), but (client.*|\\d+ enqueues, .*) (?:was|were) over (?:by then|before anybody began to enqueue ${V}), and (?:nobody had taken .* out|at most (one|\\d+) of them can have been taken out)`,
    (context, groups) => matchClause(context, groups[1]!).some(op => hasSurplus(context, op, groups)),
  ],
  [
    '(.*), and after that (.*), but (?:client )?(\\d+) (?:still held it|no longer held it)',
    (context, [, a, b, owner]) =>
      someOrderedPair(
        matchClause(context, a!),
        matchClause(context, b!),
        (first, last) =>
          text(first.arg) === owner &&
          context.operations.every(
            op => op.f === first.f || op.arg !== first.arg || op.call > last.ret! || endOf(op) < first.call,
          ),
      ),
  ],
  [
    '(.*), but (?:client )?(\\d+) did not hold it',
    (context, [, a, owner]) =>
      matchClause(context, a!).some(release => {
        const own = context.operations.filter(({ arg }) => text(arg) === owner)
        return (
          own.filter(({ f, call }) => f === 'acquire' && call < release.ret!).length <=
          own.filter(op => op.f === 'release' && endOf(op) < release.call).length
        )
      }),
  ],
  [
    `${SET}, but nobody had added ${V}`,
    (context, [, a, v]) => setReads(context, a!).length > 0 && addsOf(context, v!).length === 0,
  ],
  [
    `(client \\d+ read the set with ${V}) before anybody began to add it: the first to do so was client (\\d+)`,
    (context, [, a, v, client]) =>
      someOrderedPair(
        setReads(context, a!),
        addsOf(context, v!).slice(0, 1),
        (_, add) => String(add.client) === client,
      ),
  ],
  [
    `${SET}, but (.*) had completed by then`,
    (context, [, b, a]) => someOrderedPair(matchNounPhrase(context, a!), setReads(context, b!), () => true),
  ],
  [
    `${SET}, and (after that )?${SET}, but the set only grows`,
    (context, [, a, after, b]) =>
      (after === undefined ? somePair : someOrderedPair)(setReads(context, a!), setReads(context, b!), () => true),
  ],
  [
    `${SET}, but (.*) had completed before anybody began to add ${V}`,
    (context, [, b, a, v]) =>
      setReads(context, b!).length > 0 &&
      someOrderedPair(matchNounPhrase(context, a!), addsOf(context, v!).slice(0, 1), () => true),
  ],
]

/**
 * Returns whether the witness's sentence is true of the history, or null if it matches no known pattern. Ignores failed
 * operations.
 */
export function isSentenceTrue(witness: Witness, init: Json, operations: readonly Operation[]): boolean | null {
  const context: SentenceContext = { operations: operations.filter(({ status }) => status !== 'fail'), init, witness }
  const readable = sentenceRules.flatMap(([pattern, holds]) => {
    const groups = new RegExp(`^${pattern}\\.$`, 'i').exec(witness.sentence)
    return groups === null ? [] : [{ groups, holds }]
  })
  return readable.length === 0 ? null : readable.some(({ groups, holds }) => holds(context, groups))
}
