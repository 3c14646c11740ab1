import type { Operation } from '#shared/consistency/history.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/util/json.ts'

/**
 * The input for checking a witness's sentence against the whole history. The check parses the sentence, shares no code
 * with the anomaly detectors, and uses only real-time order. It supports single-object histories without keys or times,
 * whose values are numbers or null.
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
  op.f === 'write'
    ? text(op.arg)
    : op.f === 'cas' && op.result !== false && text(pairOf(op)[0]) !== text(pairOf(op)[1])
      ? text(pairOf(op)[1])
      : null
const observedBy = (op: Operation): string => text(op.f === 'cas' ? pairOf(op)[0] : op.result)
const heldAfter = (op: Operation): string => writtenBy(op) ?? observedBy(op)
const parseCount = (phrase: string): number =>
  phrase === 'once' ? 1 : phrase === 'twice' ? 2 : Number.parseInt(phrase, 10)
const counterDelta = ({ f, arg }: Operation): number =>
  f === 'read' ? 0 : f === 'increment' ? Number(arg ?? 1) : -Number(arg ?? 1)

/** Returns the completed operations that match a clause such as `client 3 read 4`. */
function matchClause({ operations }: SentenceContext, clause: string): readonly Operation[] {
  const describe = (op: Operation): string => {
    switch (op.f) {
      case 'read':
        return `read ${text(op.result)}`
      case 'write':
        return `wrote ${text(op.arg)}`
      case 'cas':
        return `${op.result === true ? 'did' : 'was refused'} a compare-and-set from ${text(pairOf(op)[0])} to ${text(pairOf(op)[1])}`
      case 'propose':
        return `proposed ${text(op.arg)} and got ${text(op.result)}`
      default:
        return ''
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

const V = '(null|-?\\d+)'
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
