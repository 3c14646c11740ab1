import type { Operation } from '#shared/consistency/history.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/sim/model/json.ts'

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
const leftBy = (one: Operation): string | null =>
  one.f === 'write' || one.f === 'put'
    ? text(one.arg)
    : one.f === 'cas' && one.result !== false && text(pairOf(one)[0]) !== text(pairOf(one)[1])
      ? text(pairOf(one)[1])
      : null
const foundBy = (one: Operation): string => text(one.f === 'cas' ? pairOf(one)[0] : one.result)
const heldAfter = (one: Operation): string => leftBy(one) ?? foundBy(one)
const times = (phrase: string): number =>
  phrase === 'once' || phrase === 'one' ? 1 : phrase === 'twice' ? 2 : Number.parseInt(phrase, 10)
const riseOf = ({ f, arg }: Operation): number =>
  f === 'read' ? 0 : f === 'increment' ? Number(arg ?? 1) : -Number(arg ?? 1)

/** Returns the completed operations that match a clause such as `client 3 read 4`. */
function meant({ operations }: SentenceContext, clause: string): readonly Operation[] {
  const describe = (one: Operation): string => {
    switch (one.f) {
      case 'read':
        return `read ${text(one.result)}`
      case 'get':
        return `got ${text(one.result)}`
      case 'write':
        return `wrote ${text(one.arg)}`
      case 'put':
        return `put ${text(one.arg)}`
      case 'cas':
        return `${one.result === true ? 'did' : 'was refused'} a compare-and-set from ${text(pairOf(one)[0])} to ${text(pairOf(one)[1])}`
      case 'acquire':
      case 'release':
        return `${one.f}d the lock${one.arg === null || one.arg === one.client ? '' : ` for ${text(one.arg)}`}`
      default:
        return one.f === 'dequeue'
          ? one.result === null
            ? 'found the queue empty'
            : `dequeued ${text(one.result)}`
          : ''
    }
  }
  return operations.filter(
    one => one.status === 'ok' && clause.toLowerCase() === `client ${one.client} ${describe(one)}`.toLowerCase(),
  )
}

/** Returns the completed operations that match a phrase such as `client 3's write of 4`. */
const named = ({ operations }: SentenceContext, phrase: string): readonly Operation[] =>
  operations.filter(
    one =>
      one.status === 'ok' &&
      phrase.toLowerCase() ===
        `client ${one.client}'s ${one.f === 'cas' ? `compare-and-set to ${text(pairOf(one)[1])}` : `${one.f} of ${text(one.arg)}`}`.toLowerCase(),
  )

const writersOf = ({ operations }: SentenceContext, value: string): readonly Operation[] =>
  operations.filter(one => leftBy(one) === value)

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
    for (const one of operations) {
      const left = leftBy(one)
      if (left === null || one === first || one === until || endOf(one) < first.call || one.call > until.ret!) continue
      const at = one.f === 'cas' ? Math.max(one.call, since(foundBy(one))) : one.call
      if (at > endOf(one) || at >= since(left)) continue
      earliest.set(left, at)
      changed = true
    }
  }
  return earliest.has(value)
}

/** Returns the writer of `value` that ends last, among those called before `until` returned. */
const lastWriter = (context: SentenceContext, value: string, until: Operation): Operation | undefined =>
  writersOf(context, value)
    .filter(one => one !== until && one.call < until.ret!)
    .toSorted((a, b) => endOf(a) - endOf(b))
    .at(-1)

function canMake(wanted: string, operations: readonly Operation[], start: Json): boolean {
  const made = new Set<string>()
  const open = [String(start), ...operations.filter(({ f }) => f === 'put').map(({ arg }) => String(arg))]
  for (let now = open.pop(); now !== undefined; now = open.pop()) {
    if (made.has(now) || !wanted.startsWith(now)) continue
    made.add(now)
    for (const { f, arg } of operations) if (f === 'append') open.push(now + String(arg))
  }
  return made.has(wanted)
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
function reach(
  { operations }: SentenceContext,
  start: number,
  first: Operation | null,
  read: Operation,
): readonly [min: number, max: number] {
  let min = start
  let max = start
  for (const one of operations) {
    if (one.call > read.ret! || (first !== null && endOf(one) < first.call)) continue
    const by = riseOf(one)
    const must = endOf(one) < read.call && (first === null || one.call > first.ret!)
    min += must ? by : Math.min(0, by)
    max += must ? by : Math.max(0, by)
  }
  return [min, max]
}

/** Returns the history's `f` operations that appear as completed in the witness. */
const shown = ({ operations, witness }: SentenceContext, f: string): readonly Operation[] =>
  operations.filter(one => one.f === f && witness.operations.some(({ id, status }) => id === one.id && status === 'ok'))

type MatchGroups = readonly string[]
const pairs = (
  first: readonly Operation[],
  second: readonly Operation[],
  hold: (a: Operation, b: Operation) => boolean,
): boolean => first.some(a => second.some(b => a !== b && hold(a, b)))
const inTurn = (
  first: readonly Operation[],
  second: readonly Operation[],
  hold: (a: Operation, b: Operation) => boolean,
): boolean => pairs(first, second, (a, b) => a.ret! < b.call && hold(a, b))
const lastBy = (client: string | undefined, last: Operation | undefined, hold: (last: Operation) => boolean): boolean =>
  last !== undefined && String(last.client) === client && hold(last)

function turns(
  chain: readonly (readonly Operation[])[],
  hold: (first: Operation, last: Operation) => boolean,
): boolean {
  const go = (at: number, first: Operation | null, last: Operation | null): boolean =>
    at === chain.length
      ? hold(first!, last!)
      : chain[at]!.some(one => (last === null || last.ret! < one.call) && go(at + 1, first ?? one, one))
  return go(0, null, null)
}

function leftOver(context: SentenceContext, one: Operation, groups: MatchGroups): boolean {
  const { operations } = context
  const items = shown(context, 'enqueue')
  const [, , , value, max] = groups
  const takers = operations.filter(
    other =>
      other !== one &&
      other.f === 'dequeue' &&
      other.call < one.ret! &&
      (other.result === undefined || items.some(({ arg }) => text(arg) === text(other.result))),
  )
  const later = operations.filter(({ f, arg }) => f === 'enqueue' && text(arg) === value)
  return (
    items.length > takers.length &&
    takers.length <= (max === undefined ? 0 : times(max)) &&
    items.every(({ ret }) => (value === undefined ? ret! < one.call : later.every(({ call }) => ret! < call)))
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
const readings: readonly (readonly [
  pattern: string,
  holds: (context: SentenceContext, groups: MatchGroups) => boolean,
])[] = [
  [
    `(.*), but nobody had written ${V}`,
    (context, [, a, v]) =>
      meant(context, a!).some(
        read => text(context.init) !== v && writersOf(context, v!).every(one => one === read || one.call > read.ret!),
      ),
  ],
  [
    `(.*) before anybody began to write ${V}: the first to do so was client (\\d+)`,
    (context, [, a, v, client]) =>
      meant(context, a!).some(
        read =>
          text(context.init) !== v &&
          writersOf(context, v!).every(one => one === read || one.call > read.ret!) &&
          String(writersOf(context, v!).toSorted((x, y) => x.call - y.call)[0]?.client) === client,
      ),
  ],
  [
    `(.*), but (client.*) was over by then, and nobody can have written ${V} after it`,
    (context, [, b, a, v]) =>
      inTurn(
        named(context, a!),
        meant(context, b!),
        (write, read) => !canHold(context, v!, [heldAfter(write)], write, read),
      ),
  ],
  [
    `(.*), but (client.*) was over by then, and ${V} had last been written before it, by client (\\d+)`,
    (context, [, b, a, v, client]) =>
      inTurn(named(context, a!), meant(context, b!), (write, read) =>
        lastBy(client, lastWriter(context, v!, read), last => endOf(last) < write.call),
      ),
  ],
  [
    `(.*), so it did not hold ${V}; and after that (.*), but nobody can have written ${V} between`,
    (context, [, a, v, b]) =>
      inTurn(
        meant(context, a!),
        meant(context, b!),
        (refused, met) =>
          !canHold(
            context,
            v!,
            [
              text(context.init),
              ...context.operations.flatMap(one => (one.call < refused.ret! ? (leftBy(one) ?? []) : [])),
            ].filter(state => state !== v),
            refused,
            met,
          ),
      ),
  ],
  [
    `(.*), and after that (.*), but nobody can have written ${V} between`,
    (context, [, a, b, v]) =>
      inTurn(
        meant(context, a!),
        meant(context, b!),
        (first, last) => !canHold(context, v!, [heldAfter(first)], first, last),
      ),
  ],
  [
    `(.*), and after that (.*), but ${V} had last been written before client \\d+ asked, by client (\\d+)`,
    (context, [, a, b, v, client]) =>
      inTurn(meant(context, a!), meant(context, b!), (first, read) =>
        lastBy(client, lastWriter(context, v!, read), last => endOf(last) < first.call),
      ),
  ],
  [
    `(.*), and after that (.*), but ${V} had last been written before anybody began to write ${V}, by client (\\d+)`,
    (context, [, a, b, v, newer, client]) =>
      inTurn(meant(context, a!), meant(context, b!), (first, read) =>
        lastBy(
          client,
          lastWriter(context, v!, read),
          last =>
            foundBy(first) === newer &&
            text(context.init) !== newer &&
            writersOf(context, newer!).every(({ call }) => endOf(last) < call),
        ),
      ),
  ],
  [
    `(.*), but nobody can have written ${V} in that time`,
    (context, [, a, v]) =>
      turns(
        a!.split(', then ').map(clause => meant(context, clause)),
        (first, last) => writersOf(context, v!).every(one => one.call > last.ret! || endOf(one) < first.call),
      ),
  ],
  [
    `(.*), but ${V} can have been written only ${T} (by then|in that time)`,
    (context, [, a, v, many, when]) =>
      turns(
        a!.split(', then ').map(clause => meant(context, clause)),
        (first, last) =>
          writersOf(context, v!).filter(one => one.call < last.ret! && (when === 'by then' || endOf(one) > first.call))
            .length <= times(many!),
      ),
  ],
  [
    `(.*) and (client .*), but whichever came first, nobody can then have written what the other found`,
    (context, [, a, b]) =>
      pairs(
        meant(context, a!),
        meant(context, b!),
        (one, other) =>
          (other.ret! < one.call || !canHold(context, foundBy(other), [heldAfter(one)], one, other)) &&
          (one.ret! < other.call || !canHold(context, foundBy(one), [heldAfter(other)], other, one)),
      ),
  ],
  [
    `(\\d+) compare-and-sets from ${V} were done, by .*, but (?:nobody can have written ${V}|${V} was written only ${T}) (between|by then)`,
    (context, [, many, v, , , written, when]) => {
      const taking = shown(context, 'cas').filter(one => one.result === true && foundBy(one) === v)
      const end = Math.max(...taking.map(endOf))
      const came = writersOf(context, v!).filter(
        one => one.call < end && (when === 'by then' || !taking.every(({ call }) => endOf(one) < call)),
      ).length
      return (
        taking.length === Number(many) &&
        came <= (written === undefined ? 0 : times(written)) &&
        (when === 'between' || text(context.init) !== v)
      )
    },
  ],
  [
    `(.*), though it held ${V}, the value at the start, all the time`,
    (context, [, a, v]) =>
      meant(context, a!).some(
        refused =>
          text(context.init) === v &&
          context.operations.every(one => leftBy(one) === null || leftBy(one) === v || one.call > refused.ret!),
      ),
  ],
  [
    `(.*), and after that (.*), though it held ${V} all the time: nobody can have changed it between`,
    (context, [, a, b, v]) =>
      inTurn(
        meant(context, a!),
        meant(context, b!),
        (first, refused) =>
          heldAfter(first) === v &&
          context.operations.every(
            one =>
              one === first ||
              leftBy(one) === null ||
              leftBy(one) === v ||
              one.call > refused.ret! ||
              endOf(one) < first.call,
          ),
      ),
  ],
  [
    '(.*), but what had been put and appended by then cannot make that text',
    (context, [, a]) =>
      meant(context, a!).some(
        get =>
          !canMake(
            String(get.result),
            context.operations.filter(({ call }) => call < get.ret!),
            context.init,
          ),
      ),
  ],
  [
    `(.*) before client (\\d+) began to (put|append) ${V}, without which there is no such text`,
    (context, [, a, client, f, v]) =>
      meant(context, a!).some(get => {
        const later = context.operations.filter(one => one.f === f && text(one.arg) === v && one.call > get.ret!)
        return (
          later.some(one => String(one.client) === client) &&
          !canMake(
            String(get.result),
            context.operations.filter(one => !later.includes(one)),
            context.init,
          )
        )
      }),
  ],
  [
    `(.*) was over before client (\\d+) asked for the text, but the answer ${V} lacks it, and no put between explains that`,
    (context, [, a, client, v]) =>
      inTurn(
        named(context, a!),
        meant(context, `client ${client} got ${v}`),
        (append, get) => !String(get.result).includes(String(append.arg)) && !putExplains(context, append, get),
      ),
  ],
  [
    '(.*), and after that (.*), which does not begin with the earlier text, and no put between explains that',
    (context, [, a, b]) =>
      inTurn(
        meant(context, a!),
        meant(context, b!),
        (first, get) => !String(get.result).startsWith(String(first.result)) && !putExplains(context, first, get),
      ),
  ],
  [
    '(.*) and (client .*): neither is the beginning of the other, and no put between explains that',
    (context, [, a, b]) =>
      pairs(
        meant(context, a!),
        meant(context, b!),
        (one, other) => !putExplains(context, one, other) && !putExplains(context, other, one),
      ),
  ],
  [
    '(.*) and (client .*), which goes on from there, but nobody can have appended the rest between, and no put between explains it',
    (context, [, a, b]) =>
      pairs(
        meant(context, a!),
        meant(context, b!),
        (one, get) =>
          !putExplains(context, one, get) &&
          !putExplains(context, get, one) &&
          !canMake(
            String(get.result),
            context.operations.filter(
              append => append.f === 'append' && append.call < get.ret! && endOf(append) > one.call,
            ),
            one.result!,
          ),
      ),
  ],
  [
    '(.*), and after that client (\\d+) (?:acquir|releas)ed it (?:too|again), but nobody can have (releas|acquir)ed it between',
    (context, [, a, client, other]) =>
      inTurn(
        meant(context, a!),
        context.operations.filter(one => String(one.client) === client && one.status === 'ok' && one.f !== `${other}e`),
        (first, last) =>
          context.operations.every(one => one.f !== `${other}e` || one.call > last.ret! || endOf(one) < first.call),
      ),
  ],
  [
    '.* (?:both|twice) (?:acquir|releas)ed the lock, but nobody can have (releas|acquir)ed it between',
    (context, [, other]) => {
      const both = shown(context, other === 'releas' ? 'acquire' : 'release')
      const begin = Math.min(...both.map(({ call }) => call))
      const end = Math.max(...both.map(endOf))
      return (
        both.length === 2 &&
        context.operations.every(one => one.f !== `${other}e` || one.call > end || endOf(one) < begin)
      )
    },
  ],
  [
    '(.*), but it was (locked|free) at the start and nobody had (releas|acquir)ed it yet',
    (context, [, a, state, other]) =>
      meant(context, a!).some(
        one =>
          context.init === (state === 'locked') &&
          context.operations.every(({ f, call }) => f !== `${other}e` || call > one.ret!),
      ),
  ],
  [
    `The lock was (?:(locked|free) at the start and )?(acquir|releas)ed ${T}, by .*, but (?:nobody can have (?:acquir|releas)ed it|can have been (?:acquir|releas)ed only ${T}) (by then|between)`,
    (context, [, state, f, many, max, when]) => {
      const done = shown(context, `${f}e`)
      const begin = Math.min(...done.map(({ call }) => call))
      const end = Math.max(...done.map(endOf))
      const back = context.operations.filter(
        one => one.f !== `${f}e` && one.call < end && (when === 'by then' || endOf(one) > begin),
      ).length
      return (
        done.length === times(many!) &&
        back <= (max === undefined ? 0 : times(max)) &&
        (state === undefined || context.init === (state === 'locked'))
      )
    },
  ],
  [
    '(client \\d+ read -?\\d+), but .*, it can have been no (less|more) than (-?\\d+)',
    (context, [, a, side, bound]) =>
      meant(context, a!).some(read => {
        const [min, max] = reach(context, Number(context.init), null, read)
        return side === 'less'
          ? min >= Number(bound) && Number(read.result) < Number(bound)
          : max <= Number(bound) && Number(read.result) > Number(bound)
      }),
  ],
  [
    '(client \\d+ read -?\\d+), and after that (client \\d+ read -?\\d+), but .*, it can have been no (less|more) than (-?\\d+)',
    (context, [, a, b, side, bound]) =>
      inTurn(meant(context, a!), meant(context, b!), (first, read) => {
        const [min, max] = reach(context, Number(first.result), first, read)
        return side === 'less' ? min >= Number(bound) : max <= Number(bound)
      }),
  ],
  [
    `(.*), but nobody had enqueued ${V}`,
    (context, [, a, v]) =>
      meant(context, a!).some(taken =>
        context.operations.every(({ f, arg, call }) => f !== 'enqueue' || text(arg) !== v || call > taken.ret!),
      ),
  ],
  [
    '(.*) before anybody began to enqueue it: the first to do so was client (\\d+)',
    (context, [, a, client]) =>
      meant(context, a!).some(taken => {
        const all = context.operations
          .filter(({ f, arg }) => f === 'enqueue' && text(arg) === text(taken.result))
          .toSorted((x, y) => x.call - y.call)
        return all.every(({ call }) => call > taken.ret!) && String(all[0]?.client) === client
      }),
  ],
  [
    `${V} was dequeued ${T}, by .*, but was in the queue only ${T} by then`,
    (context, [, v, many, max]) => {
      const taking = shown(context, 'dequeue').filter(({ result }) => text(result) === v)
      const end = Math.max(...taking.map(endOf))
      const waited = (context.init as readonly Json[]).filter(value => text(value) === v).length
      return (
        taking.length === times(many!) &&
        waited +
          context.operations.filter(({ f, arg, call }) => f === 'enqueue' && text(arg) === v && call < end).length <=
          times(max!)
      )
    },
  ],
  [
    `(.*), but (client.*|\\d+ enqueues, .*) (?:was|were) over (?:by then|before anybody began to enqueue ${V}), and (?:nobody had taken .* out|at most (one|\\d+) of them can have been taken out)`,
    (context, groups) => meant(context, groups[1]!).some(one => leftOver(context, one, groups)),
  ],
  [
    '(.*), and after that (.*), but (?:client )?(\\d+) (?:still held it|held it no more)',
    (context, [, a, b, owner]) =>
      inTurn(
        meant(context, a!),
        meant(context, b!),
        (first, last) =>
          text(first.arg) === owner &&
          context.operations.every(
            one => one.f === first.f || one.arg !== first.arg || one.call > last.ret! || endOf(one) < first.call,
          ),
      ),
  ],
  [
    '(.*), but (?:client )?(\\d+) did not hold it',
    (context, [, a, owner]) =>
      meant(context, a!).some(release => {
        const own = context.operations.filter(({ arg }) => text(arg) === owner)
        return (
          own.filter(({ f, call }) => f === 'acquire' && call < release.ret!).length <=
          own.filter(one => one.f === 'release' && endOf(one) < release.call).length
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
      inTurn(setReads(context, a!), addsOf(context, v!).slice(0, 1), (_, add) => String(add.client) === client),
  ],
  [
    `${SET}, but (.*) was over by then`,
    (context, [, b, a]) => inTurn(named(context, a!), setReads(context, b!), () => true),
  ],
  [
    `${SET}, and (after that )?${SET}, but the set only grows`,
    (context, [, a, after, b]) =>
      (after === undefined ? pairs : inTurn)(setReads(context, a!), setReads(context, b!), () => true),
  ],
  [
    `${SET}, but (.*) was over before anybody began to add ${V}`,
    (context, [, b, a, v]) =>
      setReads(context, b!).length > 0 && inTurn(named(context, a!), addsOf(context, v!).slice(0, 1), () => true),
  ],
]

/**
 * Returns whether the witness's sentence is true of the history, or null if it matches no known pattern. Ignores failed
 * operations.
 */
export function isTrue(witness: Witness, init: Json, operations: readonly Operation[]): boolean | null {
  const context: SentenceContext = { operations: operations.filter(({ status }) => status !== 'fail'), init, witness }
  const readable = readings.flatMap(([pattern, holds]) => {
    const groups = new RegExp(`^${pattern}\\.$`, 'i').exec(witness.sentence)
    return groups === null ? [] : [{ groups, holds }]
  })
  return readable.length === 0 ? null : readable.some(({ groups, holds }) => holds(context, groups))
}
