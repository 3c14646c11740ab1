import { grouped } from '../../grouped.ts'
import { identityOf } from '../../json.ts'
import { ednJson, sameEdn } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { readingOf } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import { answerOf, invokedValue, two } from './pair.ts'
import type { JepsenEvent, Pair, Rewritten } from './pair.ts'

/** Returns whether an update was invoked with `[nil value]` and, if it succeeded, completed with `[version value]`. */
function asksForVersion(pair: Pair): boolean {
  const invoked = two(invokedValue(pair))
  const answer = two(answerOf(pair))
  if (invoked?.[0] !== null) return false
  return pair.end?.type !== 'ok' || (answer !== null && answer[0] !== null && sameEdn(answer[1], invoked[1]))
}

/** Returns a `Map` key for a version or value, scoped to the object that the operation accesses. */
const within = ({ invoke }: Pair, part: Edn): string | number => identityOf([invoke.key ?? null, part].map(ednJson))

/**
 * Infers the `[version value]` of indeterminate writes from the reads that observed them. Each write gets at most one
 * version, which no other write has. Among writes of the same value, the first invoked gets the first version read,
 * which leaves each write the most time to take effect.
 */
function versionsRead(writes: readonly Pair[], reads: readonly Pair[]): Map<Pair, Edn> {
  const done = writes.filter(({ end }) => end?.type === 'ok')
  const lastFirst = writes.filter(({ ret }) => ret === null).reverse()
  const taken = new Set(done.map(write => within(write, two(answerOf(write))![0])))
  const open = grouped(lastFirst, write => within(write, two(invokedValue(write))![1]))
  const written = new Map<Pair, Edn>()
  for (const read of reads.toSorted((a, b) => a.ret! - b.ret!)) {
    const [version, value] = two(answerOf(read))!
    const write = taken.has(within(read, version)) ? undefined : open.get(within(read, value))?.pop()
    if (write === undefined) continue
    taken.add(within(read, version))
    written.set(write, answerOf(read))
  }
  return written
}

function withoutVersion(event: JepsenEvent): JepsenEvent {
  const parts = two(event.value)
  return parts === null ? event : { ...event, value: parts[1] }
}

/**
 * Handles a register whose store attaches a version to each value, as in Jepsen's etcd test. The version is treated as
 * part of the value. If the history has a compare-and-set, which does not name its expected version, versions are
 * dropped instead. Other histories are returned unchanged.
 */
export function withVersions(pairs: readonly Pair[], dialect: Dialect): Rewritten {
  const kindOf = ({ invoke }: Pair): string => readingOf(dialect, invoke.f).kind
  const changes = pairs.filter(pair => kindOf(pair) === 'sets')
  const swaps = changes.filter(({ invoke }) => invoke.f === 'cas')
  const isRegister = dialect.model === 'register' || dialect.model === 'cas-register'
  if (!isRegister || changes.length === swaps.length || !changes.every(asksForVersion)) return { pairs, notes: [] }
  const taken = 'Its values were taken as [version value].'
  if (swaps.length > 0)
    return {
      pairs: pairs.map(pair => ({
        ...pair,
        invoke: withoutVersion(pair.invoke),
        end: pair.end && withoutVersion(pair.end),
      })),
      notes: [
        {
          text: `${taken} The versions were NOT judged, since a :cas names only values. To judge them, log it as [[version from] [version to]].`,
        },
      ],
    }
  const written = versionsRead(
    changes,
    pairs.filter(pair => kindOf(pair) === 'reads' && two(answerOf(pair)) !== null),
  )
  const first = changes.find(write => written.has(write))
  return {
    pairs: pairs.map(pair =>
      written.has(pair) ? { ...pair, invoke: { ...pair.invoke, value: written.get(pair) } } : pair,
    ),
    notes: [
      { text: `${taken} Whether versions rise was not judged.` },
      ...(first === undefined
        ? []
        : [
            {
              text: 'A write without an answer was given the version with which its value was read.',
              at: first.invoke.at,
            },
          ]),
    ],
  }
}
