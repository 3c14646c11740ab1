import { formatEdn } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { quoteInput, HistoryParseError } from '../scanner.ts'
import type { Dialect } from './dialects.ts'
import { responseValue } from './pair.ts'
import type { EventPair, RewriteResult } from './pair.ts'

const isDrain = ({ invoke }: EventPair): boolean => invoke.f === 'drain'

/**
 * Returns whether no other event occurred during the drain. Only then can its dequeues be ordered relative to the other
 * operations.
 */
const isUndisturbed = ({ call, ret }: EventPair): boolean => ret === call + 1

function itemsOf(drain: EventPair): readonly Edn[] {
  if (drain.end?.type === 'fail') return []
  const response = responseValue(drain)
  if (typeof response === 'object' && (response?.kind === 'vector' || response?.kind === 'list')) return response.items
  throw new HistoryParseError(
    `expected a :drain to return a vector of all dequeued items, found ${drain.ret === null ? 'no answer' : quoteInput(formatEdn(response))}. Log each :dequeue instead`,
    (drain.end ?? drain.invoke).at,
  )
}

/** Expands a drain into dequeues, at fractional positions just after the drain's own. */
function dequeuesOf(drain: EventPair): EventPair[] {
  const responses = [...itemsOf(drain), null]
  return responses.map((value, n) => ({
    invoke: { ...drain.invoke, f: 'dequeue' },
    end: { ...drain.end!, f: 'dequeue', value },
    call: drain.call + n / responses.length,
    ret: (isUndisturbed(drain) ? drain.call : drain.ret!) + (n + 0.5) / responses.length,
  }))
}

function renumber(pairs: readonly EventPair[]): EventPair[] {
  const positions = pairs.flatMap(({ call, ret }) => (ret === null ? [call] : [call, ret])).sort((a, b) => a - b)
  const ranks = new Map(positions.map((position, rank) => [position, rank]))
  return pairs.map(pair => ({
    ...pair,
    call: ranks.get(pair.call)!,
    ret: pair.ret === null ? null : ranks.get(pair.ret)!,
  }))
}

/**
 * Replaces each `:drain` of a queue with one dequeue per item, as `jepsen.checker/expand-queue-drain-ops` does. Adds a
 * final dequeue that finds the queue empty, so that a lost item is detected. Throws `HistoryParseError` if a drain's
 * items are unknown.
 */
export function expandDrains(pairs: readonly EventPair[], { mappings }: Dialect): RewriteResult {
  if (!Object.hasOwn(mappings, 'drain') || !pairs.some(isDrain)) return { pairs, notes: [] }
  const disturbed = pairs.find(pair => isDrain(pair) && !isUndisturbed(pair))
  return {
    pairs: renumber(pairs.flatMap(pair => (isDrain(pair) ? dequeuesOf(pair) : pair))),
    notes: [
      { text: 'A :drain was taken as a dequeue of each item, and one more that found the queue empty.' },
      ...(disturbed === undefined
        ? []
        : [
            {
              text: 'A :drain overlaps other operations, so its dequeues were taken to overlap each other. To check their order, log each :dequeue.',
              offset: disturbed.invoke.at,
            },
          ]),
    ],
  }
}
