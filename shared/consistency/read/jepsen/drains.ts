import { ednText } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { quoted, Unreadable } from '../text.ts'
import type { Dialect } from './dialects.ts'
import { answerOf } from './pair.ts'
import type { Pair, Rewritten } from './pair.ts'

const isDrain = ({ invoke }: Pair): boolean => invoke.f === 'drain'

/**
 * Returns whether no other event occurred during the drain. Only then can its dequeues be ordered relative to the other
 * operations.
 */
const isUndisturbed = ({ call, ret }: Pair): boolean => ret === call + 1

function itemsOf(drain: Pair): readonly Edn[] {
  if (drain.end?.type === 'fail') return []
  const answer = answerOf(drain)
  if (typeof answer === 'object' && (answer?.kind === 'vector' || answer?.kind === 'list')) return answer.items
  throw new Unreadable(
    `expected a :drain to answer a vector of all that it took, found ${drain.ret === null ? 'no answer' : quoted(ednText(answer))}. Log each :dequeue instead`,
    (drain.end ?? drain.invoke).at,
  )
}

/** Expands a drain into dequeues, at fractional positions just after the drain's own. */
function dequeuesOf(drain: Pair): Pair[] {
  const answers = [...itemsOf(drain), null]
  return answers.map((value, n) => ({
    invoke: { ...drain.invoke, f: 'dequeue' },
    end: { ...drain.end!, f: 'dequeue', value },
    call: drain.call + n / answers.length,
    ret: (isUndisturbed(drain) ? drain.call : drain.ret!) + (n + 0.5) / answers.length,
  }))
}

function renumbered(pairs: readonly Pair[]): Pair[] {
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
export function withoutDrains(pairs: readonly Pair[], { readings }: Dialect): Rewritten {
  if (!Object.hasOwn(readings, 'drain') || !pairs.some(isDrain)) return { pairs, notes: [] }
  const disturbed = pairs.find(pair => isDrain(pair) && !isUndisturbed(pair))
  return {
    pairs: renumbered(pairs.flatMap(pair => (isDrain(pair) ? dequeuesOf(pair) : pair))),
    notes: [
      { text: 'A :drain was taken as a dequeue of each item, and one more that found the queue empty.' },
      ...(disturbed === undefined
        ? []
        : [
            {
              text: 'A :drain overlaps other operations, so its dequeues were taken to overlap each other. To judge their order, log each :dequeue.',
              at: disturbed.invoke.at,
            },
          ]),
    ],
  }
}
