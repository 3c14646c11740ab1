import { groupBy } from '#shared/util/group-by.ts'
import { jsonKey } from '#shared/consistency/json.ts'
import { ednToJson, sameEdn } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { mappingFor } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import { responseValue, invokedValue, asTuple } from './pair.ts'
import type { JepsenEvent, EventPair, RewriteResult } from './pair.ts'

/** Returns whether an update was invoked with `[nil value]` and, if it succeeded, completed with `[version value]`. */
function isVersionedUpdate(pair: EventPair): boolean {
  const invoked = asTuple(invokedValue(pair))
  const response = asTuple(responseValue(pair))
  if (invoked?.[0] !== null) return false
  return pair.end?.type !== 'ok' || (response !== null && response[0] !== null && sameEdn(response[1], invoked[1]))
}

/** Returns a `Map` key for a version or value, scoped to the object that the operation accesses. */
const scopedKey = ({ invoke }: EventPair, part: Edn): string | number =>
  jsonKey([invoke.key ?? null, part].map(ednToJson))

/**
 * Infers the `[version value]` of indeterminate writes from the reads that observed them. Each write gets at most one
 * version, which no other write has. Among writes of the same value, the first invoked gets the first version read,
 * which leaves each write the most time to take effect.
 */
function inferVersions(writes: readonly EventPair[], reads: readonly EventPair[]): Map<EventPair, Edn> {
  const done = writes.filter(({ end }) => end?.type === 'ok')
  const lastFirst = writes.filter(({ ret }) => ret === null).reverse()
  const usedVersions = new Set(done.map(write => scopedKey(write, asTuple(responseValue(write))![0])))
  const unassigned = groupBy(lastFirst, write => scopedKey(write, asTuple(invokedValue(write))![1]))
  const written = new Map<EventPair, Edn>()
  for (const read of reads.toSorted((a, b) => a.ret! - b.ret!)) {
    const [version, value] = asTuple(responseValue(read))!
    const write = usedVersions.has(scopedKey(read, version)) ? undefined : unassigned.get(scopedKey(read, value))?.pop()
    if (write === undefined) continue
    usedVersions.add(scopedKey(read, version))
    written.set(write, responseValue(read))
  }
  return written
}

function withoutVersion(event: JepsenEvent): JepsenEvent {
  const parts = asTuple(event.value)
  return parts === null ? event : { ...event, value: parts[1] }
}

/**
 * Handles a register whose store attaches a version to each value, as in Jepsen's etcd test. The version is treated as
 * part of the value. If the history has a compare-and-set, which does not name its expected version, versions are
 * dropped instead. Other histories are returned unchanged.
 */
export function normalizeVersions(pairs: readonly EventPair[], dialect: Dialect): RewriteResult {
  const kindOf = ({ invoke }: EventPair): string => mappingFor(dialect, invoke.f).kind
  const updates = pairs.filter(pair => kindOf(pair) === 'sets')
  const casUpdates = updates.filter(({ invoke }) => invoke.f === 'cas')
  const isRegister = dialect.model === 'register' || dialect.model === 'cas-register'
  if (!isRegister || updates.length === casUpdates.length || !updates.every(isVersionedUpdate))
    return { pairs, notes: [] }
  const notePrefix = 'Its values were taken as [version value].'
  if (casUpdates.length > 0)
    return {
      pairs: pairs.map(pair => ({
        ...pair,
        invoke: withoutVersion(pair.invoke),
        end: pair.end && withoutVersion(pair.end),
      })),
      notes: [
        {
          text: `${notePrefix} The versions were NOT checked, since a :cas names only values. To check them, log it as [[version from] [version to]].`,
        },
      ],
    }
  const written = inferVersions(
    updates,
    pairs.filter(pair => kindOf(pair) === 'reads' && asTuple(responseValue(pair)) !== null),
  )
  const first = updates.find(write => written.has(write))
  return {
    pairs: pairs.map(pair =>
      written.has(pair) ? { ...pair, invoke: { ...pair.invoke, value: written.get(pair) } } : pair,
    ),
    notes: [
      { text: `${notePrefix} Whether versions increase was not checked.` },
      ...(first === undefined
        ? []
        : [
            {
              text: 'A write without an answer was given the version with which its value was read.',
              offset: first.invoke.at,
            },
          ]),
    ],
  }
}
