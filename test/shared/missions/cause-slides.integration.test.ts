// Checks the pictures of a cause against the rounds of students who choose wrong options.

import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { TracedCause } from '#shared/sim/model/view/cause.ts'
import { memoize } from '../../memoize.ts'
import { seedsUpTo } from '../../sample-sizes.ts'
import { answerCorrectly } from './card-students.ts'
import type { Strategy } from './card-students.ts'
import { sampleDecisionCardCauses } from './cause-samples.ts'

const NODES = 5
const MAJORITY = 3

/** Takes the action of this kind whenever a card offers it. */
const alwaysChoose =
  (kind: string): Strategy =>
  turn => {
    const choices = turn.situation.options.flatMap(({ choice }) =>
      choice !== 'wait' && 'kind' in choice ? [choice] : [],
    )
    return choices.find(choice => choice.kind === kind) ?? answerCorrectly(turn)
  }

/** Returns the causes of a round whose students always take one kind of action, or else often a random one. */
const causesInRound = memoize((id: string, seed: number, kind: string | null): TracedCause[] =>
  sampleDecisionCardCauses(missions[id]!, seed, NODES, kind === null ? undefined : alwaysChoose(kind)),
)

const causesOf = (id: string, seedCount: number, kind: string | null = null): TracedCause[] =>
  seedsUpTo(seedCount).flatMap(seed => causesInRound(id, seed, kind))

const explain = (id: string, causes: readonly TracedCause[]) =>
  causes.flatMap(cause => missions[id]!.play.explainCause?.(cause) ?? [])

describe('the picture of a decision', () => {
  test.each([['quorum-store', 'reply-ok']])('in %s, joins a hasty %s to fewer nodes than a majority', (id, kind) => {
    const causes = causesOf(id, 1, kind)
      .filter(({ decision }) => decision.kind === 'acted' && decision.action.kind === kind)
      .slice(0, 3)
    const counts = explain(id, causes).map(({ decision }) => decision.outcome?.sources.length ?? NODES)
    expect(counts).not.toEqual([])
    expect(Math.max(...counts)).toBeLessThan(MAJORITY)
  })
})

describe('quorum-store', () => {
  test('blames the early acknowledgement of the write that a read missed, not that of the old value', () => {
    const causes = causesOf('quorum-store', 1, 'reply-ok')
    const [slide] = explain(
      'quorum-store',
      causes.filter(({ violation }) => violation.invariant === 'linearizable').slice(0, 3),
    )
    const { decision, rowsOf } = slide!
    const cause = causes.find(other => other.decision === decision.fact)!
    const row = rowsOf(cause.stateAt(decision.fact)).find(({ node }) => node === cause.node)
    expect(row?.cells[0]?.fill).toBe('solid')
  })

  /** Each slide replays its round several times, so a test explains only the violations of a few seconds. */
  const hastyReadsBetween = (seed: number, fromMs: number, toMs: number): TracedCause[] =>
    causesInRound('quorum-store', seed, 'reply-value').filter(
      ({ violation }) => violation.atMs >= fromMs && violation.atMs < toMs,
    )

  test('shows no second node that answered without a quorum', () => {
    const causes = hastyReadsBetween(2, 120_000, 130_000)
    const slides = explain('quorum-store', causes)
    const others = slides.filter(
      ({ decision, effect }) => effect.outcome && effect.outcome.node !== decision.outcome?.node,
    )
    expect(others).not.toEqual([])
    expect(others.filter(({ effect }) => (effect.outcome?.sources.length ?? 0) < MAJORITY)).toEqual([])
    // In these seconds two hasty reads contradict each other. That cause must get no slide.
    expect(slides.length).toBeLessThan(causes.length)
  })

  test('has no slide if the second node heard from a quorum, but broke another rule', () => {
    const causes = hastyReadsBetween(2, 21_000, 22_000)
    expect(causes).not.toEqual([])
    expect(explain('quorum-store', causes)).toEqual([])
  })
})

describe('the move that is blamed', () => {
  const blamedMoves = (id: string, invariant: string): string[] => [
    ...new Set(
      causesOf(id, 2)
        .filter(({ violation }) => violation.invariant === invariant)
        .map(({ decision }) => (decision.kind === 'acted' ? decision.action.kind : decision.kind)),
    ),
  ]

  test('for a write without a quorum is its acknowledgement', () => {
    expect(blamedMoves('quorum-store', 'quorum-before-ack')).toEqual(['reply-ok'])
  })
})
